using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Enclave.Contracts;
using static System.FormattableString;

namespace VaultGrid.Grains.Wallets;

/// <summary>Encodes and parses the legacy journal's audit log lines (docs/reference/formats.md, "The wallet's journal"). Pure.</summary>
internal static class JournalLines
{
    private const string Account = "wallet.account",
        Address = "wallet.address",
        Terms = "wallet.terms",
        None = "-",
        Pays = "pays",
        Cancels = "cancels";

    private static readonly Dictionary<string, PaymentFate> Fates = Enum.GetValues<PaymentFate>().ToDictionary(ActionOf);

    /// <summary>A payment needs two lines, since an audit entry's subject is short: first its id and fate, then its terms.</summary>
    public static IEnumerable<JournalLine> Of(WalletNote note) =>
        note switch
        {
            AccountNote opened => [new(Account, Cut($"{opened.Account} {opened.Chain} {opened.Address} {opened.Origin}"))],
            AddressNote given => [new(Address, Invariant($"{given.Account} {given.Reference} {given.Index} {given.FirstBlock}"))],
            PaymentNote { Terms: { } terms } payment =>
            [
                new(ActionOf(payment.Fate), Invariant($"{payment.Account} {payment.Id} {payment.Number} {payment.Hash ?? None}")),
                new(Terms, SubjectOf(terms), terms.Order ?? default),
            ],
            _ => throw new ArgumentException("A payment's note needs its terms.", nameof(note)),
        };

    /// <summary>Parses the journal lines in a merged audit log, and skips malformed ones.</summary>
    public static IEnumerable<WalletNote> Read(IEnumerable<AuditEntry> entries)
    {
        var reader = new Reader();
        return entries.SelectMany(reader.Take).ToList().Concat(reader.Unfinished);
    }

    private static string ActionOf(PaymentFate fate) => JournalLine.Area + fate.Name();

    private static string SubjectOf(NotedTerms terms)
    {
        var (nonce, does) = (terms.Nonce?.ToString(CultureInfo.InvariantCulture), terms.Cancels ? Cancels : Pays);
        return $"{terms.To} {terms.Amount} {terms.Contract ?? None} {nonce ?? None} {terms.MaxFee} {does} {terms.Sweep ?? None}";
    }

    // Only the description of the account's key can exceed the limit, and no code reads that description.
    private static string Cut(string subject) => subject[..Math.Min(subject.Length, AuditEntry.SubjectLimit)].TrimEnd();

    private static AccountNote? AccountOf(AuditEntry entry) =>
        entry.Subject.Split(' ') is [var name, var chain, var address, .. var origin] && WalletNames.CheckChosenName(name) is null
            ? new AccountNote
            {
                Account = name,
                Chain = chain,
                Address = address,
                Origin = string.Join(' ', origin),
            }
            : null;

    private static AddressNote? AddressOf(AuditEntry entry) =>
        entry.Subject.Split(' ') is [var account, var reference, var step, var block]
        && WalletNames.CheckChosenName(account) is null
        && NumberOf(step) is { } index and <= int.MaxValue
        && NumberOf(block) is { } first
            ? new AddressNote
            {
                Account = account,
                Reference = reference,
                Index = (uint)index,
                FirstBlock = (ulong)first,
            }
            : null;

    private static PaymentNote? PaymentOf(AuditEntry entry, PaymentFate fate) =>
        entry.Subject.Split(' ') is [var account, var id, var place, var hash]
        && WalletNames.Check(account, id) is null
        && NumberOf(place) is { } number
        && (hash != None) == (fate == PaymentFate.Sent)
            ? new PaymentNote
            {
                Account = account,
                Id = id,
                Number = number,
                Fate = fate,
                Hash = OrNull(hash),
                Time = entry.Time,
            }
            : null;

    private static NotedTerms? TermsOf(AuditEntry entry) =>
        entry.Subject.Split(' ') is [var to, var units, var contract, var nonce, var most, var does, var sweep]
        && UInt256.TryParse(units, out var amount)
        && UInt256.TryParse(most, out var fee)
            ? new NotedTerms(
                entry.Request == default ? null : entry.Request,
                to,
                amount,
                OrNull(contract),
                (ulong?)NumberOf(nonce),
                fee,
                does == Cancels,
                OrNull(sweep)
            )
            : null;

    private static long? NumberOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string? OrNull(string text) => text == None ? null : text;

    /// <summary>Joins each payment's two lines, between which the merged log may have any entries of other nodes.</summary>
    internal sealed class Reader
    {
        private readonly Dictionary<NodeId, PaymentNote> _begun = [];

        /// <summary>The payments whose second line has not been read yet.</summary>
        public IEnumerable<WalletNote> Unfinished => _begun.Values;

        /// <summary>Reads one audit entry, and returns the journal records that it completes.</summary>
        public IEnumerable<WalletNote> Take(AuditEntry entry)
        {
            if (!entry.Action.StartsWith(JournalLine.Area, StringComparison.Ordinal))
                yield break;
            if (_begun.Remove(entry.Node, out var begun))
                yield return begun with
                {
                    Terms = entry.Action == Terms ? TermsOf(entry) : null,
                };
            if (entry.Action == Account && AccountOf(entry) is { } opened)
                yield return opened;
            if (entry.Action == Address && AddressOf(entry) is { } given)
                yield return given;
            if (Fates.TryGetValue(entry.Action, out var fate) && PaymentOf(entry, fate) is { } payment)
                _begun[entry.Node] = payment;
        }
    }
}
