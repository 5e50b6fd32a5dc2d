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

    private TransactionSummary(EthereumTransaction transaction) => _transaction = transaction;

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
        summary._lines.AddRange(TransactionTerms.Network(transaction));
        summary.Warn(TransactionWarnings.NoChain(transaction));
        summary.Warn(TransactionWarnings.UnknownChain(transaction));
        if (from is { } sender)
            summary.Line("from", sender.ToString());
        summary._lines.AddRange(TransactionTerms.Payment(transaction));
        summary.Warn(TransactionWarnings.Creation(transaction));
        summary.Warn(TransactionWarnings.ZeroRecipient(transaction));
        summary.Warn(TransactionWarnings.ValueWithCall(transaction));
        summary.Warn(TransactionWarnings.Nothing(transaction));
        summary.Delegations();
        summary._lines.AddRange(CallSummary.Lines(transaction));
        summary.Warn(TransactionWarnings.NoCode(transaction));
        summary._warnings.AddRange(CallSummary.Warnings(transaction));
        summary._lines.AddRange(TransactionTerms.Details(transaction));
        summary.Warn(TransactionWarnings.HighFee(transaction));
        summary.Warn(TransactionWarnings.LowBase(transaction));
        return summary;
    }

    /// <inheritdoc cref="TransactionTerms.Of"/>
    public static IReadOnlyList<SummaryLine> Terms(EthereumTransaction transaction) => TransactionTerms.Of(transaction);

    /// <summary>All lines, each <c>label: value</c>, separated by line feeds.</summary>
    public override string ToString() => string.Join('\n', Lines);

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

    private void Line(string label, string value) => _lines.Add(new SummaryLine(label, value));

    private void Warn(string? what)
    {
        if (what is not null)
            _warnings.Add(new SummaryLine(SummaryLine.WarningLabel, what));
    }
}
