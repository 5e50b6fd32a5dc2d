using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Solana;

/// <summary>
/// Gathers what a message's instructions do. All of them count for each signer, whoever's assets they move: a signature is on the whole
/// message, and an account can have lent its power to any other.
/// </summary>
internal sealed class SolanaEffects(TokenBook tokens)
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
        };

    public void Add(Effect effect) => _effects.Add(effect);

    public void Warn(string what) => _warnings.Add(what);

    public void PaysCoin(SolanaInstruction instruction, UInt256 lamports, string from, string to)
    {
        var text = $"pays {BriefText.Amount(lamports, Chain, Effect.Coin, tokens)} of {from} to {to}";
        Add(
            Of(instruction, EffectKind.Transfer, text) with
            {
                Asset = Effect.Coin,
                Amount = lamports,
                Source = from,
                Beneficiary = to,
                IsPlainPayment = true,
            }
        );
        WarnOfPayee(to);
    }

    public void WarnOfPayee(string payee)
    {
        if (tokens.Find(Chain, payee) is { } token)
            Warn($"{payee} is the mint of {token.Symbol}: what is paid there is lost");
        else if (SolanaFamily.Instance.DoubtAbout(payee) is { } doubt)
            Warn(doubt);
    }

    public void Controls(SolanaInstruction instruction, string account, string? heir, string text)
    {
        Add(Of(instruction, EffectKind.Ownership, text) with { Source = account, Beneficiary = heir, HidesAssets = true });
        Warn($"changes who controls {account}");
    }

    public void Unread(SolanaInstruction instruction)
    {
        var signers = instruction.Accounts.Where(account => account.IsSigner).Select(account => account.Address).Distinct().ToList();
        var accounts = instruction.Accounts.IsEmpty
            ? "no accounts"
            : $"the accounts {string.Join(", ", instruction.Accounts.Select(one => one.Address).Distinct())}";
        var data = instruction.Data.Length == 0 ? "no data" : $"the data {MessageText.ShowData(instruction.Data)}";
        Add(
            Of(
                instruction,
                EffectKind.Call,
                $"calls the program {instruction.Program} with {accounts} and {data}: {UnreadCall.Unknown}"
            ) with
            {
                Contract = instruction.Program,
                HidesCalls = signers.Count > 0,
            }
        );
        if (signers.Count > 0)
            Warn($"the program {instruction.Program} can do anything with what {string.Join(" and ", signers)} can sign for");
    }
}
