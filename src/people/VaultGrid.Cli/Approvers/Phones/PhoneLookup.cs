using VaultGrid.Cli.Requests;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

/// <summary>Finds the phones of a host's people in the policies that enclaves state. The host stores nothing about them.</summary>
internal sealed class PhoneLookup(Invocation run, string origin, IReadOnlyList<RoleCertificate> people)
{
    public async Task<List<EnrolledPhone>> ReadAsync()
    {
        _ = run.GridAuthorities.Take(await RequestOptions.BundleAsync(run), run.Now);
        var policies = await PoliciesAsync();
        var phones = new List<EnrolledPhone>();
        foreach (var given in people)
        {
            if (await CertifiedAsync(given) is { } person)
                phones.AddRange(
                    policies.SelectMany(policy => PasskeysOf(person, policy)).Select(passkey => new EnrolledPhone(person, passkey))
                );
        }

        return phones;
    }

    private IEnumerable<OwnPasskey> PasskeysOf(RoleCertificate person, KeyPolicy policy) =>
        policy.OwnPasskeysOf(PolicyAdmin.Of(person)).Where(passkey => passkey.Origin == origin);

    private async Task<List<KeyPolicy>> PoliciesAsync()
    {
        var policies = new List<KeyPolicy>();
        foreach (
            var (key, name) in await AdministeredKeys.ClaimedAsync(run, policy => people.Any(person => PasskeysOf(person, policy).Any()))
        )
        {
            try
            {
                policies.Add((await AdministeredKeys.FindAsync(run, key)).Policy);
            }
            catch (CommandEndedException unverified)
            {
                // It must not lock out the approvers of other keys.
                run.Screen.Progress($"warning: the passkeys of '{name}' admit nobody now: {unverified.Message}");
            }
        }

        return policies;
    }

    // A phone has no certificate to renew, so the host takes the newest that the grid knows.
    private async Task<RoleCertificate?> CertifiedAsync(RoleCertificate given)
    {
        var newest = (await run.Grid.GetCertificateAsync(given.Key.Hash, run.Cancellation)).Then(found =>
            RoleCertificate.Parse(found.Certificate.Span)
        );
        if (newest.Then(Verify).Is(out var renewed, out _) && PolicyAdmin.Of(renewed) == PolicyAdmin.Of(given))
            return renewed;
        if (Verify(given).Refusal is not { } refusal)
            return given;
        run.Screen.Progress($"warning: {given.Identity} can't sign in: {refusal.Detail}");
        return null;
    }

    // Overdue lists stop no rejection and no freeze, so they must not lock people out.
    private Outcome<RoleCertificate> Verify(RoleCertificate person) =>
        run.GridAuthorities.Verify(person, CertificateRole.Admin, run.Now, OverdueLists.Tolerated);
}
