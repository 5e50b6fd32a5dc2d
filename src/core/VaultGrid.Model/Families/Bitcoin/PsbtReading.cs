using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>What signing a PSBT with an account's keys means.</summary>
public static class PsbtReading
{
    /// <summary>
    /// Reads a PSBT for an account: a part for each input that waits for its signature, all that is paid to others, fee and warnings.
    /// Change is what the account itself derives at a change path, never what the PSBT says.
    /// </summary>
    /// <returns>
    /// The reading; <see cref="RefusalCode.TransactionMalformed"/> where the PSBT contradicts itself, claims change that isn't, or doesn't
    /// prove what is spent; <see cref="RefusalCode.InputUnsupported"/> where signatures would cover less than everything, or none of the
    /// inputs is the account's.
    /// </returns>
    public static Outcome<SigningReading> Of(Psbt psbt, BitcoinAccount account)
    {
        ArgumentNullException.ThrowIfNull(psbt);
        ArgumentNullException.ThrowIfNull(account);

        // This bounds the time too: each input from before segwit hashes the whole transaction.
        if (psbt.Transaction.Weight + (psbt.Inputs.Length * account.Type.SigningWeight()) > BitcoinTransaction.MostStandardWeight)
            return new Refusal(
                RefusalCode.InputTooLarge,
                $"once signed, the transaction is heavier than the {BitcoinTransaction.MostStandardWeight} that nodes pass on: split it"
            );
        if (
            !PsbtInputs.Read(psbt, account, out var refusal, out var inputs)
            || !PsbtPayments.Read(psbt, account, inputs, out refusal, out var payments)
        )
            return refusal;

        var fee = inputs.Total - payments.Total;
        return new SigningReading
        {
            Parts = inputs.Parts,
            Effects = payments.Effects,
            Returns = payments.Returns,
            Warnings = [.. payments.Losses, .. FeeWarnings(fee, payments.ToOthers, inputs.Total), .. inputs.Warnings, .. payments.Warnings],
            Chain = account.Chain,
            Fee = fee,
            Spends = [.. psbt.Inputs.Select(input => input.Spends.Spends.ToString())],
            Layout = new PsbtLayout(
                psbt.Transaction,
                psbt.Inputs.ToDictionary(input => input.Spends.Spends, input => input.Spent.Value.Output),
                inputs.Signed,
                payments.ChangeIndexes
            ),
        };
    }

    /// <summary>
    /// Reads a PSBT for the account at a path. An imported account is at <c>m</c>, which tells neither type nor network: both are
    /// those of the first input that it can spend with ECDSA, whose key the PSBT names by its old path. Whoever signs must also ask
    /// <see cref="MovableAccounts.CheckNetwork"/>.
    /// </summary>
    /// <param name="psbt">The PSBT.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="key">Its extended public key.</param>
    public static Outcome<SigningReading> Of(Psbt psbt, DerivationPath path, ExtendedPublicKey key)
    {
        ArgumentNullException.ThrowIfNull(psbt);
        ArgumentNullException.ThrowIfNull(path);
        var account = path.Depth == 0 ? Imported(psbt, key) : BitcoinAccount.Of(path, key);
        return account.Then(known => Of(psbt, known));
    }

    private static Outcome<BitcoinAccount> Imported(Psbt psbt, ExtendedPublicKey key)
    {
        Outcome<BitcoinAccount> As(BitcoinAccountType type, BitcoinNetwork network = BitcoinNetwork.Mainnet) =>
            BitcoinAccount.Of(DerivationPath.Master, key, type, network);
        if (!As(BitcoinAccountType.P2wpkh).Is(out var usual, out var refusal))
            return refusal;
        BitcoinAccount[] accounts =
        [
            .. BitcoinAccountTypes.OfOneKey.Where(type => type != BitcoinAccountType.P2tr).Select(type => As(type).Value),
        ];

        // No more than a transaction can have: each takes derivations, and the reading refuses a longer one anyway.
        var inputs = psbt.Inputs.Take((int)(BitcoinTransaction.MostStandardWeight / BitcoinAccountType.P2wpkh.SigningWeight()));
        foreach (var input in inputs)
        {
            foreach (var account in accounts)
            {
                if (PsbtInputs.OwnPath(input, account) is { } named)
                    return As(account.Type, BitcoinAccount.NetworkOf(named));
            }
        }

        return usual;
    }

    // Where nothing is paid (coins are gathered), the fee is measured against what is spent.
    private static IEnumerable<string> FeeWarnings(ulong fee, ulong paid, ulong spent)
    {
        const ulong GreatFee = BitcoinAmount.SatoshiPerBitcoin / 10;
        var (amount, of) = paid > 0 ? (paid, "of what is paid") : (spent, "of what is spent");
        var (text, percent) = (BitcoinAmount.ToBitcoin(fee), fee * 100 / Math.Max(amount, 1));
        if (fee > GreatFee)
            yield return $"the fee is {text} BTC: more than 0.1 BTC";
        if (fee * 10 > amount)
            yield return $"the fee is {text} BTC, {percent} % {of}: more than 10 %";
        else if (fee * 20 > amount)
            yield return $"the fee is {text} BTC, {percent} % {of}: more than 5 %";
    }
}
