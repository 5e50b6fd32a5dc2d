namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// What a transaction does, in plain words, for a person who is to approve it. Computed from the transaction alone: nothing that came
/// with it, no token list and no contract is asked, so nobody can dress it up. What can't be read is shown as such, with its hash.
/// </summary>
public sealed class TransactionSummary
{
    private readonly List<SummaryLine> _lines = [];
    private readonly List<SummaryLine> _warnings = [];
    private readonly EthereumTransaction _transaction;
    private readonly string _coin;

    private TransactionSummary(EthereumTransaction transaction)
    {
        _transaction = transaction;
        _coin = EthereumChain.CoinOf(transaction.ChainNumber);
    }

    /// <summary>The lines in the order in which they are to be shown; the warnings come last.</summary>
    public IReadOnlyList<SummaryLine> Lines => [.. _lines, .. _warnings];

    /// <summary>The warnings alone.</summary>
    public IReadOnlyList<SummaryLine> Warnings => _warnings;

    /// <summary>Sums up a transaction.</summary>
    /// <param name="transaction">A decoded transaction.</param>
    /// <param name="from">The account that would sign, where the caller has derived it from the key itself.</param>
    public static TransactionSummary Of(EthereumTransaction transaction, EthereumAddress? from = null)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        var summary = new TransactionSummary(transaction);
        summary.Form();
        if (from is { } sender)
            summary.Line("from", sender.ToString());
        summary.Recipient();
        summary.Value();
        summary.Delegations();
        summary._lines.AddRange(CallSummary.Lines(transaction));
        summary.Warn(TransactionWarnings.NoCode(transaction));
        summary._warnings.AddRange(CallSummary.Warnings(transaction));
        summary.Fees();
        return summary;
    }

    /// <summary>
    /// What a transaction says besides what it lets happen: its form, chain, recipient, value, gas, fee, nonce, and the hash that is
    /// signed.
    /// </summary>
    public static IReadOnlyList<SummaryLine> Terms(EthereumTransaction transaction)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        var summary = new TransactionSummary(transaction);
        summary.Form();
        summary.Recipient();
        summary.Value();
        summary._lines.AddRange(CallSummary.Access(transaction));
        summary.Fees();
        return summary._lines;
    }

    /// <summary>All lines, each <c>label: value</c>, separated by line feeds.</summary>
    public override string ToString() => string.Join('\n', Lines);

    private void Form()
    {
        var form = _transaction switch
        {
            LegacyTransaction => "legacy, without chain id",
            Eip155Transaction => "legacy (EIP-155)",
            Eip2930Transaction => "type 1 (EIP-2930)",
            Eip1559Transaction => "type 2 (EIP-1559)",
            Eip4844Transaction => "type 3 (EIP-4844)",
            Eip7702Transaction => "type 4 (EIP-7702)",
            _ => throw new InvalidOperationException("A transaction of a form that has no summary."),
        };
        Line("transaction", form);
        Line("chain", _transaction.ChainNumber is { } number ? EthereumChain.Label(number) : "any");
        Warn(TransactionWarnings.NoChain(_transaction));
        Warn(TransactionWarnings.UnknownChain(_transaction));
    }

    private void Recipient()
    {
        Line("to", _transaction.To is { } to ? to.ToString() : "contract creation");
        Warn(TransactionWarnings.Creation(_transaction));
        Warn(TransactionWarnings.ZeroRecipient(_transaction));
    }

    private void Value()
    {
        Line("value", $"{EtherAmount.ToEther(_transaction.Value)} {_coin}");
        Warn(TransactionWarnings.ValueWithCall(_transaction));
        Warn(TransactionWarnings.Nothing(_transaction));
    }

    private void Delegations()
    {
        if (_transaction is not Eip7702Transaction { Authorizations: var authorizations })
            return;
        foreach (var authorization in authorizations)
        {
            var account = authorization.RecoverAccount().Is(out var address, out _) ? address.ToString() : "nobody";
            var chain = authorization.ChainId == 0 ? "every chain" : $"chain {authorization.ChainId}";
            Line(
                "delegation",
                authorization.Code.IsZero
                    ? $"{account} loses its code on {chain}"
                    : $"{account} runs the code of {authorization.Code} on {chain}"
            );
            if (!authorization.Code.IsZero)
                Warn($"gives whoever controls the code of {authorization.Code} all that {account} has, now and later");
        }
    }

    private void Fees()
    {
        Line("gas limit", $"{_transaction.GasLimit}");
        if (_transaction is FeeMarketTransaction fees)
            Line(
                "max fee per gas",
                $"{EtherAmount.ToGwei(fees.MaxFeePerGas)} gwei, of which priority at most {EtherAmount.ToGwei(fees.MaxPriorityFeePerGas)} gwei"
            );
        else
            Line("gas price", $"{EtherAmount.ToGwei(_transaction.GasPriceLimit)} gwei");

        if (_transaction is Eip4844Transaction blobs)
            Line(
                "max fee per blob gas",
                $"{EtherAmount.ToGwei(blobs.MaxFeePerBlobGas)} gwei, for {blobs.BlobVersionedHashes.Count} of {Eip4844Transaction.GasPerBlob}"
            );
        Line("fee at most", _transaction.FeeLimit is { } most ? $"{EtherAmount.ToEther(most)} {_coin}" : "more than 2^256 wei");
        Warn(TransactionWarnings.HighFee(_transaction));
        Warn(TransactionWarnings.LowBase(_transaction));
        Line("nonce", $"{_transaction.Nonce}");
        Line("signing hash", _transaction.SigningHash.ToString());
    }

    private void Line(string label, string value) => _lines.Add(new SummaryLine(label, value));

    private void Warn(string? what)
    {
        if (what is not null)
            _warnings.Add(new SummaryLine(SummaryLine.WarningLabel, what));
    }
}
