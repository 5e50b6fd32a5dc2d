using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Effects;

/// <summary>The outputs of a PSBT as an account sees them: what it pays, and what returns to it.</summary>
internal sealed class PsbtPayments
{
    private const int MostShown = 256;
    private const int LeastTextLength = 6;
    private const int ShortestHash = 20;

    private readonly BitcoinAccount _account;
    private readonly IReadOnlySet<uint> _fingerprints;
    private readonly List<Effect> _effects = [];
    private readonly List<DerivationPath> _returns = [];
    private readonly List<uint?> _changeIndexes = [];
    private readonly List<string> _warnings = [];

    private PsbtPayments(BitcoinAccount account, IReadOnlySet<uint> fingerprints) => (_account, _fingerprints) = (account, fingerprints);

    /// <summary>All that is paid, and data that is written; where everything returns, that.</summary>
    public ImmutableArray<Effect> Effects => [.. _effects];

    /// <summary>The paths of all outputs that are the account's own.</summary>
    public ImmutableArray<DerivationPath> Returns => [.. _returns];

    /// <summary>For each output, its index among the change addresses; null where it is no change.</summary>
    public ImmutableArray<uint?> ChangeIndexes => [.. _changeIndexes];

    /// <summary>What all outputs hold, in satoshi.</summary>
    public ulong Total { get; private set; }

    /// <summary>What leaves the account, in satoshi.</summary>
    public ulong ToOthers { get; private set; }

    /// <summary>Coins that nobody could spend any more.</summary>
    public IEnumerable<string> Losses => _effects.Select(effect => effect.Loss).OfType<string>();

    public IReadOnlyList<string> Warnings => _warnings;

    public static bool Read(
        Psbt psbt,
        BitcoinAccount account,
        PsbtInputs inputs,
        [NotNullWhen(false)] out Refusal? refusal,
        [NotNullWhen(true)] out PsbtPayments? payments
    )
    {
        payments = null;
        var read = new PsbtPayments(account, inputs.Fingerprints);
        var returned = new List<string>();
        for (var i = 0; i < psbt.Outputs.Length; i++)
        {
            var output = psbt.Outputs[i];
            if (!read.OwnPlace(output, i, out refusal, out var place))
                return false;
            var script = LockingScript.Of(output.Pays.Script);
            read.Total += output.Pays.Amount;
            if (read.Total > inputs.Total)
            {
                refusal = new Refusal(RefusalCode.TransactionMalformed, "the PSBT pays more than it spends");
                return false;
            }

            if (output.Pays.Amount < script.Dust)
                read._warnings.Add(
                    $"output {i} holds {output.Pays.Amount} satoshi: blockchain nodes pass on no transaction with less than {script.Dust} in such an output"
                );
            if (place is { } own)
                read._returns.Add(account.PathOf(own));
            read._changeIndexes.Add(place is { IsChange: true, Index: var index } ? index : null);
            if (place is { IsChange: true })
                returned.Add(Address(script, account));
            else
                read.Pay(output.Pays, script, place);
        }

        // Rules ask for a permit for each effect: a transaction without payments has one too.
        if (read._effects.Count == 0)
        {
            read._effects.Add(
                new Effect
                {
                    Kind = EffectKind.Transfer,
                    Chain = account.Chain,
                    Asset = Effect.Coin,
                    Beneficiary = RuleNames.Self,
                    Text = $"moves coins within the account, to {string.Join(", ", returned)}: only the fee leaves it",
                }
            );
        }

        refusal = null;
        payments = read;
        return true;
    }

    private static string Address(LockingScript script, BitcoinAccount account) =>
        BitcoinAddress.Of(script, account.Network)?.ToString() ?? $"the script {script}";

    private void Pay(TransactionOutput pays, LockingScript script, AccountPlace? own)
    {
        var amount = BitcoinAmount.ToBitcoin(pays.Amount);
        ToOthers += pays.Amount;
        if (script.Kind == LockingScriptKind.Data)
        {
            _effects.Add(
                new Effect
                {
                    Kind = EffectKind.Call,
                    Chain = _account.Chain,
                    Text = $"writes data that other protocols may act on: {Shown(script)}",
                    Arguments = script.Bytes,
                }
            );
            if (pays.Amount == 0)
                return;
        }

        // A script without an address is told with a word before it: its bytes alone could look like an address of Ethereum, which rules
        // may name.
        var to =
            script.Kind == LockingScriptKind.Data ? null : BitcoinAddress.Of(script, _account.Network)?.ToString() ?? $"script {script}";
        _effects.Add(
            new Effect
            {
                Kind = EffectKind.Transfer,
                Chain = _account.Chain,
                Asset = Effect.Coin,
                Amount = pays.Amount,
                Beneficiary = own is null ? to : RuleNames.Self,
                Loss = LossOf(script, amount),
                Text = (to, own) switch
                {
                    (null, _) => $"destroys {amount} BTC",
                    (_, { } place) => $"pays {amount} BTC to the account's own address {to} ({_account.PathOf(place)})",
                    _ => $"pays {amount} BTC to {Address(script, _account)}",
                },
            }
        );
    }

    private static string? LossOf(LockingScript script, string amount)
    {
        if (script.Kind == LockingScriptKind.Data)
            return $"{amount} BTC are destroyed: no key can ever spend an output that holds data";

        // No real hash or key has such a run of zeros.
        ReadOnlySpan<byte> zeros = new byte[ShortestHash];
        return script.Bytes.Span.IndexOf(zeros) < 0 ? null : $"{amount} BTC go to an address of zeros: no key can spend them there";
    }

    private static string Shown(LockingScript script)
    {
        var bytes = script.Bytes.Span;
        if (bytes.Length > MostShown)
            return $"{Hex.Encode(bytes[..MostShown])}… ({bytes.Length} bytes)";

        // The usual form is OP_RETURN and one push, by its length or by OP_PUSHDATA1.
        var pushed = bytes switch
        {
            [_, 0x4C, var length, .. var rest] when length == rest.Length => rest,
            [_, < 0x4C and var length, .. var rest] when length == rest.Length => rest,
            _ => [],
        };
        var isText = pushed.Length >= LeastTextLength && MessageText.IsText(pushed);
        return isText ? $"{script}, which reads {MessageText.ShowData(pushed)}" : $"{script}";
    }

    /// <summary>
    /// The place below the account that an output pays to; none for a payment to others. A claim that isn't true is refused.
    /// </summary>
    private bool OwnPlace(PsbtOutput output, int index, [NotNullWhen(false)] out Refusal? refusal, out AccountPlace? own)
    {
        (refusal, own) = (null, null);
        foreach (var (origin, place, key) in _account.Below(output.Keys))
        {
            var isOurs = PsbtInputs.IsKey(origin, key);

            // Others have accounts at the same path; by another fingerprint they say so.
            if (!isOurs && !_fingerprints.Contains(origin.Fingerprint))
                continue;
            if (!isOurs || !LockingScript.Of(output.Pays.Script).Equals(_account.ScriptAt(place)))
                refusal = new Refusal(
                    RefusalCode.TransactionMalformed,
                    $"output {index} of the PSBT is said to return to {_account.PathOf(place)}, and pays somebody else"
                );
            else if (place.Index > BitcoinAccount.GreatestIndex)
                refusal = new Refusal(
                    RefusalCode.TransactionMalformed,
                    $"output {index} of the PSBT returns to {_account.PathOf(place)}: no wallet looks for coins beyond index {BitcoinAccount.GreatestIndex}"
                );
            own = place;
            return refusal is null;
        }

        return true;
    }
}
