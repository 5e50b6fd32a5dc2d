using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Solana;

/// <summary>
/// The instructions of the two token programs in one message, and the creations of token accounts that prove their payees.
/// </summary>
internal sealed class TokenInstructions(SolanaEffects effects)
{
    private const byte Revoke = 5,
        SetAuthority = 6,
        Close = 9,
        TransferChecked = 12,
        ApproveChecked = 13;

    // The kind, an amount, and the mint's decimals.
    private const int CheckedLength = 10;

    private static readonly string[] Authorities = ["mint authority", "freeze authority", "owner", "close authority"];

    private readonly List<SolanaInstruction> _creations = [];
    private readonly HashSet<SolanaInstruction> _paid = [];

    /// <summary>How many token accounts may be created, each for its rent.</summary>
    public int Creations => _creations.Count;

    /// <summary>Set where an instruction has other decimals than the known token, so that no limit would mean what it says.</summary>
    public Refusal? Misfit { get; private set; }

    /// <summary>
    /// Notes the creation of an associated token account. The chain fails it unless the account is that wallet's, so it proves the payee.
    /// </summary>
    public bool ReadCreation(SolanaInstruction call)
    {
        // Any other token program would set the account's size, and so its rent.
        if (
            call is not { Data: [] or [0 or 1], Accounts.Length: >= 6 }
            || call[4] != SolanaPrograms.System
            || !SolanaPrograms.IsToken(call[5])
        )
            return false;
        _creations.Add(call);
        return true;
    }

    /// <summary>Tells the effect; false for any other instruction. Plain Transfer and Approve are among those: they name no mint.</summary>
    public bool Read(SolanaInstruction call)
    {
        switch (call.Data, call.Data.Length, call.Accounts.Length)
        {
            case ([TransferChecked, ..], CheckedLength, >= 4):
                Pays(call);

                // Token-2022 hands further accounts to the mint's own program.
                if (call.Program == SolanaPrograms.Token2022 && call.Accounts.Skip(4).Any(account => account.IsSigner))
                    effects.Unread(call);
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
                effects.Add(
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
        foreach (var creation in _creations.Except(_paid))
        {
            var (wallet, mint) = (creation[2], creation[3]);
            var text = $"creates the account of {wallet} for {NameOf(mint)}; its rent counts as fee";
            effects.Add(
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

    private void Pays(SolanaInstruction call)
    {
        var creation = _creations.Find(one => one[1] == call[2]);
        var payee = creation?[2];
        var text = $"pays {AmountOf(call)} of {call[3]} to {payee ?? $"whoever owns the token account {call[2]}"}";
        effects.Add(Checked(call, EffectKind.Transfer, text) with { Beneficiary = payee, IsPlainPayment = true });
        if (creation is null)
        {
            effects.Warn($"nothing tells who owns the token account {call[2]}: put CreateIdempotent before the transfer");
            return;
        }

        _paid.Add(creation);
        effects.WarnOfPayee(creation[2]);
    }

    private void Allows(SolanaInstruction call)
    {
        var isUnlimited = call.NumberAt(1) == ulong.MaxValue;
        var amount = AmountOf(call);
        var what = isUnlimited ? $"ALL of {NameOf(call[1])}, now and later," : $"up to {amount}";
        var effect = Checked(call, EffectKind.Allowance, $"lets {call[2]} take {what} from the token account {call[0]}") with
        {
            Beneficiary = call[2],
        };
        effects.Add(isUnlimited ? effect with { Amount = null } : effect);
        if (isUnlimited)
            effects.Warn($"UNLIMITED APPROVAL: {call[2]} may take {what} from {call[0]}");
    }

    private static Effect Checked(SolanaInstruction call, EffectKind kind, string text) =>
        SolanaEffects.Of(call, kind, text) with
        {
            Asset = call[1],
            Contract = call[1],
            Amount = call.NumberAt(1),
            Source = call[3],
        };

    // The chain fails an instruction whose decimals aren't the mint's.
    private string AmountOf(SolanaInstruction call)
    {
        var (mint, decimals) = (call[1], call.Data[^1]);
        var token = effects.Tokens.Find(SolanaEffects.Chain, mint);
        if (token is not null && token.Decimals != decimals)
            Misfit = new Refusal(
                RefusalCode.TransactionMalformed,
                $"the transaction gives {token.Symbol} {decimals} decimals, and it is declared with {token.Decimals}: correct either"
            );
        var amount = call.NumberAt(1);
        return token is null
            ? $"{amount} smallest units of the token {mint}"
            : $"{WrittenAmount.Format(amount, token.Decimals)} {NameOf(mint)}";
    }

    private string NameOf(string mint) =>
        effects.Tokens.Find(SolanaEffects.Chain, mint) is { } token ? $"{token.Symbol} ({mint})" : $"the token {mint}";
}
