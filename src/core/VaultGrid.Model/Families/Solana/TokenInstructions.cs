using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Solana;

/// <summary>
/// The instructions of the two token programs in one message, and the creations of token accounts that prove their payees.
/// </summary>
internal sealed class TokenInstructions(SolanaEffects effects)
{
    private const byte Initialize = 1,
        Revoke = 5,
        SetAuthority = 6,
        Close = 9,
        ApproveChecked = 13,
        Initialize2 = 16,
        SyncNative = 17,
        Initialize3 = 18;

    // The kind, an amount, and the mint's decimals.
    private const int CheckedLength = 10;

    private static readonly string[] Authorities = ["mint authority", "freeze authority", "owner", "close authority"];

    private readonly List<TokenAccount> _creations = [];
    private readonly HashSet<TokenAccount> _paid = [];

    /// <summary>How many token accounts may be created, each for its rent.</summary>
    public int Creations => _creations.Count;

    /// <summary>Set where an instruction has other decimals than the known token, so that no limit would mean what it says.</summary>
    public Refusal? Misfit { get; private set; }

    /// <summary>Notes the creation of an associated token account, which proves payee and mint to later instructions.</summary>
    public bool ReadCreation(SolanaInstruction call)
    {
        if (TokenAccount.CreatedBy(call) is not { } account)
            return false;
        _creations.Add(account);
        return true;
    }

    /// <summary>Tells a payment of SOL into an account of wrapped SOL; false for any other instruction of the system program.</summary>
    public bool ReadWrapping(SolanaInstruction call)
    {
        if (SystemInstructions.LamportsOf(call) is not { } lamports)
            return false;
        var plain = effects.Payment(call, lamports, call[0], call[1]) with { IsPlainPayment = false };
        var wraps = $"wraps {effects.Sol(lamports)} of {call[0]}";
        if (Created(call[1]) is { Mint: SolanaPrograms.WrappedSol, Wallet: var wallet })
            effects.Pays(plain with { Text = $"{wraps} for {wallet}", Beneficiary = wallet, AsCall = plain });
        else if (TokenAccount.IsDerived(call[1], call[0], SolanaPrograms.Token, SolanaPrograms.WrappedSol))
            effects.Add(plain with { Text = $"{wraps} into its token account {call[1]}" });
        else
            return false;
        return true;
    }

    /// <summary>Tells the effect; false for any other instruction, and for a transfer whose mint can't be known.</summary>
    public bool Read(SolanaInstruction call)
    {
        if (TokenPayment.Of(call) is { } payment)
            return ReadPayment(call, payment);
        switch (call.Data, call.Data.Length, call.Accounts.Length)
        {
            case ([SyncNative], _, >= 1) when call.Program == SolanaPrograms.Token:
                Syncs(call);
                return true;
            case ([Initialize], _, >= 3) or ([Initialize2 or Initialize3, ..], 1 + SolanaAddress.Size, >= 2):
                var owner = call.Data[0] == Initialize ? call[2] : call.AddressAt(1);
                var opens = $"makes {call[0]} an account of {owner} for {NameOf(call[1])}";
                effects.Controls(call, call[0], owner, opens, SolanaEffects.Call(call));
                return true;
            case ([ApproveChecked, ..], CheckedLength, >= 4):
                Allows(call);
                return true;
            case ([Revoke], _, >= 2):
                var revokes = $"takes back what another may take from the token account {call[0]}";
                effects.Add(SolanaEffects.Of(call, EffectKind.Revocation, revokes) with { Source = call[1] });
                return true;
            case ([SetAuthority, _, 0], _, >= 2) or ([SetAuthority, _, 1, ..], 3 + SolanaAddress.Size, >= 2):
                var heir = call.Data[2] == 0 ? null : call.AddressAt(3);
                var role = Authorities.ElementAtOrDefault(call.Data[1]) ?? $"authority number {call.Data[1]}";
                effects.Controls(call, call[0], heir, $"makes {heir ?? "nobody"} the {role} of {call[0]}");
                return true;
            case ([Close], _, >= 3):
                var closes = $"closes the token account {call[0]} and pays ALL its SOL, wrapped SOL too, to {call[1]}";
                effects.Pays(
                    SolanaEffects.Of(call, EffectKind.Transfer, closes) with
                    {
                        Asset = Effect.Coin,
                        Amount = null,
                        Source = call[2],
                        Beneficiary = call[1],
                        HidesAssets = true,
                    }
                );
                return true;
            default:
                return false;
        }
    }

    /// <summary>Tells the creations that no payment followed. Their wallets can close them and keep the rent, so they are payees.</summary>
    public void End()
    {
        foreach (var (creation, _, wallet, mint) in _creations.Except(_paid))
        {
            var text = $"creates the account of {wallet} for {NameOf(mint)}; its rent counts as fee";
            effects.Pays(
                SolanaEffects.Of(creation, EffectKind.Transfer, text) with
                {
                    Asset = mint,
                    Contract = mint,
                    Source = creation[0],
                    Beneficiary = wallet,
                }
            );
        }
    }

    private TokenAccount? Created(string address) => _creations.Find(account => account.Address == address);

    private bool ReadPayment(SolanaInstruction call, TokenPayment payment)
    {
        if ((payment.Mint ?? ProvenMint(call, payment)) is not { } mint)
            return false;
        CheckDecimals(mint, payment.Decimals);
        var account = Created(payment.To);
        var payee = account?.Wallet ?? $"whoever owns the token account {payment.To}";
        var fee = payment.Withheld is > 0 and var kept ? $", of which the mint keeps {AmountOf(kept, mint)}" : "";
        var text = $"pays {AmountOf(payment.Amount, mint)} of {payment.Authority} to {payee}{fee}";
        var transfer = OfToken(call, EffectKind.Transfer, mint, text) with
        {
            Amount = payment.Amount,
            Source = payment.Authority,
            IsPlainPayment = fee.Length == 0,
            AsCall = payment is { Mint: not null, Withheld: null } ? null : SolanaEffects.Call(call),
        };
        if (account is null)
        {
            var doubt = $"nothing tells who owns the token account {payment.To}: put CreateIdempotent before the transfer";
            effects.Add(transfer with { Loss = doubt });
        }
        else
        {
            _paid.Add(account);
            effects.Pays(transfer with { Beneficiary = account.Wallet });
        }

        // Token-2022 hands further accounts to the mint's own program.
        if (call.Program == SolanaPrograms.Token2022 && call.Accounts.Skip(4).Any(other => other.IsSigner))
            effects.Unread(call);
        return true;
    }

    // The chain fails a transfer between accounts of two mints, so either account tells.
    private string? ProvenMint(SolanaInstruction call, TokenPayment payment) =>
        (Created(payment.To) ?? Created(payment.From))?.Mint
        ?? effects
            .Tokens.ContractsOn(SolanaEffects.Chain)
            .FirstOrDefault(mint => TokenAccount.IsDerived(payment.From, payment.Authority, call.Program, mint));

    // It moves nothing, but as a transfer of none of that token it fits no permit that is limited to other assets.
    private void Syncs(SolanaInstruction call)
    {
        var text = $"counts the SOL in the token account {call[0]} as wrapped";
        var transfer = OfToken(call, EffectKind.Transfer, SolanaPrograms.WrappedSol, text);
        effects.Add(transfer with { Beneficiary = Created(call[0])?.Wallet, AsCall = SolanaEffects.Call(call) });
    }

    private void Allows(SolanaInstruction call)
    {
        CheckDecimals(call[1], call.Data[^1]);
        var isUnlimited = call.NumberAt(1) == ulong.MaxValue;
        var what = isUnlimited ? $"ALL of {NameOf(call[1])}, now and later," : $"up to {AmountOf(call.NumberAt(1), call[1])}";
        var effect = OfToken(call, EffectKind.Allowance, call[1], $"lets {call[2]} take {what} from the token account {call[0]}") with
        {
            Amount = call.NumberAt(1),
            Source = call[3],
            Beneficiary = call[2],
        };
        effects.Add(isUnlimited ? effect with { Amount = null } : effect);
        if (isUnlimited)
            effects.Warn($"UNLIMITED APPROVAL: {call[2]} may take {what} from {call[0]}");
    }

    private static Effect OfToken(SolanaInstruction call, EffectKind kind, string mint, string text) =>
        SolanaEffects.Of(call, kind, text) with
        {
            Asset = mint,
            Contract = mint,
        };

    // The chain fails an instruction whose decimals aren't the mint's.
    private void CheckDecimals(string mint, byte? decimals)
    {
        if (decimals is not null && effects.Tokens.Find(SolanaEffects.Chain, mint) is { } token && token.Decimals != decimals)
            Misfit = new Refusal(
                RefusalCode.TransactionMalformed,
                $"the transaction gives {token.Symbol} {decimals} decimals, and it is declared with {token.Decimals}: correct either"
            );
    }

    private string AmountOf(ulong amount, string mint) =>
        effects.Tokens.Find(SolanaEffects.Chain, mint) is { } token
            ? $"{WrittenAmount.Format(amount, token.Decimals)} {NameOf(mint)}"
            : $"{amount} smallest units of the token {mint}";

    private string NameOf(string mint) =>
        effects.Tokens.Find(SolanaEffects.Chain, mint) is { } token ? $"{token.Symbol} ({mint})" : $"the token {mint}";
}
