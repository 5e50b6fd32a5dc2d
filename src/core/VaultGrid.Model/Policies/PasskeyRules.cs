using System.Collections.Immutable;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>Which WebAuthn approvals a policy takes.</summary>
/// <remarks>
/// An authenticator has no screen, so whoever serves the page decides what it signs. Therefore passkeys approve signatures and never a
/// policy, and <see cref="Beside"/> can ask for people who have read the request with their own program.
/// </remarks>
/// <param name="Keys">The passkeys, in ordinal order of their text.</param>
/// <param name="Beside">How many administrators must have approved with their own keys before any passkey counts.</param>
/// <param name="IsDeviceBound">True where a credential is refused that says it can be copied to other devices.</param>
public sealed record PasskeyRules(ImmutableArray<Passkey> Keys, int Beside, bool IsDeviceBound)
{
    /// <summary>The most passkeys that a policy may list.</summary>
    public const int Limit = 128;

    private const string DeviceBound = "device-bound",
        AnyKind = "any";

    /// <summary><see cref="Beside"/> in words, for a message that says why passkeys were not counted.</summary>
    public string Condition => $"passkeys count once {Beside} approved with their own keys";

    /// <summary>The passkey that a certificate is of; null where none is listed.</summary>
    public Passkey? Find(PolicyAdmin certified) => Keys.FirstOrDefault(passkey => passkey.Holder == certified);

    /// <summary>The same rules for other passkeys; null where there are none.</summary>
    public PasskeyRules? For(IEnumerable<Passkey> keys) =>
        keys.OrderBy(passkey => passkey.ToString(), StringComparer.Ordinal).ToImmutableArray() is { IsEmpty: false } sorted
            ? this with
            {
                Keys = sorted,
            }
            : null;

    /// <summary>Checks that a listed passkey has approved a request; whether its certificate counts is the caller's to check.</summary>
    public Outcome<Done> Check(RequestDocument request, Passkey passkey, CertificateKey key, ReadOnlySpan<byte> assertion)
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(passkey);
        ArgumentNullException.ThrowIfNull(key);
        if (request.Request is not SignRequest)
            return new Refusal(
                RefusalCode.ApprovalStranger,
                $"a passkey approves signatures alone: '{request.Request.Action}' takes the own key of {passkey.Holder.Identity}"
            );
        return PasskeyAssertion.Fault(assertion, ApprovalStatement.For(request.Hash), passkey.Origin, key, IsDeviceBound) is { } fault
            ? new Refusal(RefusalCode.ApprovalInvalid, $"the approval by the passkey of {passkey.Holder.Identity} does not count: {fault}")
            : default(Done);
    }

    internal static PasskeyRules Take(DocumentReader reader)
    {
        var kind = reader.Text("passkeyKind");
        if (kind is not (DeviceBound or AnyKind))
            reader.Fail($"member 'passkeyKind' is '{AnyKind}' or '{DeviceBound}'");
        return new PasskeyRules(
            reader.All<Passkey>("passkeys", Passkey.TryParse, Limit),
            (int)Math.Min(reader.Number("passkeysBeside"), KeyPolicy.AdminLimit),
            kind == DeviceBound
        );
    }

    internal void AddTo(CanonicalWriter writer) =>
        writer.AddAll("passkeys", Keys).Add("passkeysBeside", (ulong)Beside).Add("passkeyKind", IsDeviceBound ? DeviceBound : AnyKind);

    internal string? Misfit(KeyPolicy policy)
    {
        if (Keys.IsEmpty)
            return "a policy without passkeys is written in an earlier version";
        if (policy.KeyId == KeyId.Provisioning)
            return "the provisioning policy takes no passkeys";
        if (Beside >= policy.Admins.Length)
            return "passkeys would never count: they need the own keys of all administrators beside them";
        if (Keys.Zip(Keys.Skip(1)).Any(pair => string.CompareOrdinal(pair.First.ToString(), pair.Second.ToString()) >= 0))
            return "passkeys stand in order, each once";
        if (Keys.FirstOrDefault(passkey => policy.Admins.All(admin => admin.Identity != passkey.Holder.Identity)) is { } stray)
            return $"{stray.Holder.Identity} has a passkey and is not among the administrators";
        return
            Keys.Select(passkey => passkey.Holder).Concat(policy.Admins).DistinctBy(admin => admin.Key).Count()
            == Keys.Length + policy.Admins.Length
            ? null
            : "a passkey stands twice, or is an administrator's own key";
    }
}
