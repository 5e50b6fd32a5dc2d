using System.Globalization;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// One administrator in another's place: in a policy's list and in the groups of its rules. The leaver's passkeys and name go.
/// </summary>
internal sealed record AdminSwap(uint Leaver, PolicyAdmin Successor)
{
    public static Option<string?> Option() =>
        Inputs.Optional("--replace-admin N=FILE", "Put the administrator of this certificate in the place of number N, in groups too");

    public static AdminSwap? Read(string? text) =>
        text?.Split('=', 2) switch
        {
            null => null,
            [var digits, var file]
                when uint.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 => new AdminSwap(
                number,
                PolicyInputs.ReadAdmins([file])[0]
            ),
            _ => throw CommandEndedException.Usage(
                "--replace-admin is an administrator's number and a certificate, such as '3=admin-4.pem'"
            ),
        };

    public KeyPolicy In(KeyPolicy policy)
    {
        var staying = policy.Admins.RemoveAll(admin => admin.Identity == CertificateIdentity.Admin(Leaver).Uri);
        if (staying.Length == policy.Admins.Length)
            throw CommandEndedException.Usage($"the policy of '{policy.KeyId}' doesn't list administrator {Leaver}");
        if (staying.Any(admin => admin.Identity == Successor.Identity || admin.Key == Successor.Key))
            throw CommandEndedException.Usage($"the policy of '{policy.KeyId}' lists {Successor.Identity} or that key already");
        var admins = staying.Add(Successor).Sort((one, other) => string.CompareOrdinal(one.Identity, other.Identity));
        return policy.WithOwnPasskeys(staying.SelectMany(policy.OwnPasskeysOf)) with
        {
            Admins = admins,
            Names = AdminNames.Read([], admins, policy),
            Passkeys = PolicyInputs.KeptPasskeys(policy, admins),
            Rules = policy.Rules?.WithGroups(policy.Rules.Groups.Select(In)).OrEnd(),
        };
    }

    private ApproverGroup In(ApproverGroup group)
    {
        var members = group.Members.Select(member => member == Leaver ? Successor.Identity.Split('/')[^1] : $"{member}");
        return ApproverGroup.TryParse($"{group.Name} {string.Join(' ', members)}", out var swapped) ? swapped : group;
    }
}
