using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>The inputs of a PSBT as an account sees them: its own, which it signs, and those of others.</summary>
internal sealed class PsbtInputs
{
    private PsbtInputs() { }

    /// <summary>A part for each input that waits for the account's signature.</summary>
    public required ImmutableArray<SigningPart> Parts { get; init; }

    /// <summary>The outputs that those inputs spend.</summary>
    public required IReadOnlySet<Outpoint> Signed { get; init; }

    /// <summary>What all inputs spend, in satoshi.</summary>
    public required ulong Total { get; init; }

    /// <summary>The fingerprints that the account's own keys go by in this PSBT.</summary>
    public required IReadOnlySet<uint> Fingerprints { get; init; }

    public required ImmutableArray<string> Warnings { get; init; }

    public static bool Read(
        Psbt psbt,
        BitcoinAccount account,
        [NotNullWhen(false)] out Refusal? refusal,
        [NotNullWhen(true)] out PsbtInputs? inputs
    )
    {
        inputs = null;
        var (parts, fingerprints, outpoints) = (ImmutableArray.CreateBuilder<SigningPart>(), new HashSet<uint>(), new HashSet<Outpoint>());
        var (total, own, signed) = (0UL, 0, new HashSet<Outpoint>());
        foreach (var input in psbt.Inputs)
        {
            if (!input.Spent.Is(out var spent, out refusal))
                return false;
            total += spent.Output.Amount;
            if (!outpoints.Add(input.Spends.Spends))
                return Refuse(RefusalCode.TransactionMalformed, $"the PSBT spends {input.Spends.Spends} twice", out refusal);
            if (total > TransactionOutput.MostAmount)
                return Refuse(RefusalCode.TransactionMalformed, "the PSBT spends more than there can be", out refusal);
            if (OwnPlace(input, spent, account, fingerprints) is not { } place)
                continue;
            own++;
            if (input.IsFinal)
                continue;
            if (
                !TypeOf(input, account.Type).Is(out var type, out refusal)
                || !psbt.SignatureHash(input.Index, type).Is(out var digest, out refusal)
            )
                return false;
            signed.Add(input.Spends.Spends);
            parts.Add(new SigningPart(account.PathOf(place), digest, account.Type == BitcoinAccountType.P2tr ? TaprootTweak.Key : null));
        }

        if (parts.Count == 0)
            return Refuse(RefusalCode.InputUnsupported, Nothing(account, own), out refusal);

        // Before taproot a signature covers at most its own input's amount. Two requests could each pass the other's input off as a small
        // one of somebody else's, of any type, and their signatures together would pay a fee that neither showed.
        var coversAllAmounts = account.Type == BitcoinAccountType.P2tr || psbt.Inputs.Length == 1;
        if (!coversAllAmounts && psbt.Inputs.FirstOrDefault(input => !input.Spent.Value.IsProven) is { } bare)
        {
            var why =
                $"nothing proves what input {bare.Index} of the PSBT spends: "
                + "whoever made it has to add the previous transaction (non_witness_utxo)";
            return Refuse(RefusalCode.TransactionMalformed, why, out refusal);
        }

        // Nothing proves that an input is somebody else's: the PSBT may only have left its key out.
        var others = psbt.Inputs.Length - own;
        var warning =
            $"{others} of {psbt.Inputs.Length} inputs are not named as this account's, though they may be this key's: "
            + "what is paid comes from all of them together";
        refusal = null;
        inputs = new PsbtInputs
        {
            Parts = parts.ToImmutable(),
            Signed = signed,
            Total = total,
            Fingerprints = fingerprints,
            Warnings = others > 0 ? [warning] : [],
        };
        return true;
    }

    /// <summary>The path by which a PSBT names the account's key that spends an input; null for inputs of others.</summary>
    public static DerivationPath? OwnPath(PsbtInput input, BitcoinAccount account) =>
        input.Spent.Is(out var spent, out _) && OwnPlace(input, spent, account, []) is { } place
            ? account.Below(input.Keys).First(key => key.Place == place).Said.Path
            : null;

    /// <summary>The place below the account whose key spends an input; null for inputs of others.</summary>
    private static AccountPlace? OwnPlace(PsbtInput input, SpentOutput spent, BitcoinAccount account, HashSet<uint> fingerprints)
    {
        var script = LockingScript.Of(spent.Output.Script);
        foreach (var (origin, place, key) in account.Below(input.Keys))
        {
            if (!IsKey(origin, key) || !script.Equals(account.ScriptAt(place)))
                continue;

            // Programs that keep their master key's fingerprint to themselves write 0: it tells nobody apart.
            if (origin.Fingerprint != 0)
                fingerprints.Add(origin.Fingerprint);
            return place;
        }

        return null;
    }

    /// <summary>
    /// True where a PSBT's key, in full or x alone, is this one. In its place wallets also name the key of the taproot output that it makes
    /// (BIP-371).
    /// </summary>
    public static bool IsKey(KeyOrigin origin, PublicKey key)
    {
        if (origin.PublicKey.Length != XOnlyPublicKey.Length)
            return PublicBytes.Equal(origin.PublicKey.Span, key.Compressed);
        return PublicBytes.Equal(origin.PublicKey.Span, key.Compressed[1..])
            || PublicBytes.Equal(origin.PublicKey.Span, TaprootOutput.Of(key.ToXOnly()).Key.Bytes);
    }

    private static Outcome<SignatureHashType> TypeOf(PsbtInput input, BitcoinAccountType account)
    {
        var isTaproot = account == BitcoinAccountType.P2tr;
        return input.SignatureHashType switch
        {
            null => isTaproot ? SignatureHashType.Default : SignatureHashType.All,
            (uint)SignatureHashType.Default when isTaproot => SignatureHashType.Default,
            (uint)SignatureHashType.All => SignatureHashType.All,
            { } other => new Refusal(
                RefusalCode.InputUnsupported,
                $"input {input.Index} of the PSBT asks for a signature of type {other}, which others could use for another transaction: only ALL (1) is signed"
            ),
        };
    }

    private static string Nothing(BitcoinAccount account, int own) =>
        own > 0
            ? "all inputs of the account are signed already"
            : $"no input of the PSBT is a {account.Type.Name()} output of {account.Path}: whoever made it has to name the keys of its inputs with their paths";

    private static bool Refuse(RefusalCode code, string why, out Refusal refusal)
    {
        refusal = new Refusal(code, why);
        return false;
    }
}
