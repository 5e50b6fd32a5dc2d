using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Solana;

/// <summary>
/// Gathers what a message's instructions do. All of them count for each signer, whoever's assets they move: a signature is on the whole
/// message, and an account can have lent its power to any other.
/// </summary>
internal sealed class SolanaEffects(SolanaMessage message, TokenBook tokens)
{
    private readonly List<Effect> _effects = [];
    private readonly List<string> _warnings = [];

    public static string Chain => SolanaFamily.Instance.Chain;

    public IEnumerable<Effect> All => _effects;

    public IEnumerable<string> Warnings => _warnings.Distinct();

    public TokenBook Tokens => tokens;

    /// <summary>An effect of an instruction. A screener's verdict on it covers the instruction's accounts too.</summary>
    public static Effect Of(SolanaInstruction instruction, EffectKind kind, string text) =>
        new()
        {
            Kind = kind,
            Chain = Chain,
            Text = text,
            Data = instruction.ToBytes(),
            Operation = SolanaOperations.Of(instruction),
        };

    /// <summary>An instruction as one that isn't read.</summary>
    public static Effect Call(SolanaInstruction instruction)
    {
        var name = SolanaOperations.NameOf(instruction) is { } known ? $" ({known})" : "";
        var accounts = instruction.Accounts.IsEmpty
            ? "no accounts"
            : $"the accounts {string.Join(", ", instruction.Accounts.Select(one => one.Address).Distinct())}";
        var data = instruction.Data.Length == 0 ? "no data" : $"the data {MessageText.ShowData(instruction.Data)}";
        var text = $"calls the program {instruction.Program}{name} with {accounts} and {data}: {UnreadCall.Unknown}";
        return Of(instruction, EffectKind.Call, text) with
        {
            Contract = instruction.Program,
            HidesCalls = instruction.Accounts.Any(account => account.IsSigner),
        };
    }

    public static Effect Control(SolanaInstruction instruction, string account, string? heir, string text) =>
        Of(instruction, EffectKind.Ownership, text) with
        {
            Source = account,
            Beneficiary = heir,
            HidesAssets = true,
        };

    public Effect Payment(SolanaInstruction instruction, UInt256 lamports, string from, string to) =>
        Of(instruction, EffectKind.Transfer, $"pays {Sol(lamports)} of {from} to {to}") with
        {
            Asset = Effect.Coin,
            Amount = lamports,
            Source = from,
            Beneficiary = to,
            IsPlainPayment = true,
        };

    public string Sol(UInt256 lamports) => BriefText.Amount(lamports, Chain, Effect.Coin, tokens);

    public void Add(Effect effect)
    {
        _effects.Add(effect);
        if (effect.Loss is { } loss)
            Warn(loss);
    }

    public void Warn(string what) => _warnings.Add(what);

    /// <summary>Adds a transfer to a known payee, with its loss if it is one.</summary>
    public void Pays(Effect transfer) => Add(transfer with { Loss = SolanaLosses.At(transfer.Beneficiary!, message, tokens) });

    public void Controls(SolanaInstruction instruction, string account, string? heir, string text, Effect? asCall = null)
    {
        Add(Control(instruction, account, heir, text) with { AsCall = asCall });
        Warn($"changes who controls {account}");
    }

    public void Unread(SolanaInstruction instruction)
    {
        Add(Call(instruction));
        var signers = instruction.Accounts.Where(account => account.IsSigner).Select(account => account.Address).Distinct().ToList();
        if (signers.Count > 0)
            Warn($"the program {instruction.Program} can do anything with what {string.Join(" and ", signers)} can sign for");
    }
}
