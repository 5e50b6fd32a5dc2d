using System.Security.Cryptography;
using FsCheck;
using FsCheck.Fluent;
using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Tests.Certificates;

namespace VaultGrid.Model.Tests.Audit;

/// <summary>Whatever is done to an enclave's log, whoever follows it to the end that the enclave has signed notices.</summary>
public sealed class AuditPropertyTests
{
    private static readonly NodeId Node = NodeId.Parse("1/2");
    private static readonly byte[] Nonce = new byte[AuditHead.ShortestNonce];
    private static readonly ForgedCertificate Device = ForgedGrid.Under(ForgedGrid.Shared.ClusterOne, CertificateIdentity.Device(Node));

    private static readonly Gen<AuditEntry> Entry =
        from action in Gen.Elements("sign", "create-key", "start")
        from outcome in Gen.Elements(AuditEntry.Done, "approval.quorum")
        from approvals in Gen.Choose(0, 255).ListOf()
        from subject in Gen.Elements("", "grün", "1/2 to 1/3")
        from seconds in Gen.Choose(0, 100)
        select new AuditEntry
        {
            Node = Node,
            Number = 1,
            Previous = default,
            Time = DateTimeOffset.UnixEpoch.AddSeconds(seconds),
            Action = action,
            Outcome = outcome,
            Approvals = [.. approvals.Take(Approval.Limit).Select(approval => Hash256.Sha256([(byte)approval]))],
            Subject = subject,
        };

    private static readonly Gen<List<byte[]>> Log = Entry.ListOf().Where(entries => entries.Count > 0).Select(Chained);

    [Fact]
    public void A_log_is_followed_to_its_end() => Log.Holds(log => Assert.Null(Follow(log, EndOf(log)).Refusal));

    [Fact]
    public void What_was_dropped_doubled_moved_or_changed_is_noticed() =>
        Log.Zip(Gen.Choose(0, 4).Zip(Gen.Choose(0, int.MaxValue)), (log, change) => (Log: log, Kind: change.Item1, At: change.Item2))
            .Holds(
                made =>
                {
                    var (end, at) = (EndOf(made.Log), made.At % made.Log.Count);
                    List<byte[]> changed = [.. made.Log];
                    switch (made.Kind)
                    {
                        case 0:
                            changed.RemoveAt(at);
                            break;
                        case 1:
                            changed.Insert(at, made.Log[at]);
                            break;
                        case 2 when made.Log.Count > 1:
                            changed.Reverse(Math.Min(at, made.Log.Count - 2), 2);
                            break;
                        case 3:
                            changed.RemoveRange(at, changed.Count - at);
                            break;
                        default:
                            changed[at] = [.. made.Log[at]];
                            changed[at][made.At % changed[at].Length] ^= 1;
                            break;
                    }

                    Assert.NotNull(Follow(changed, end).Refusal);
                },
                tries: 400
            );

    private static List<byte[]> Chained(IEnumerable<AuditEntry> entries)
    {
        var (log, before, time) = (new List<byte[]>(), AuditChain.Genesis(Device.Parsed.Key), DateTimeOffset.UnixEpoch);
        foreach (var entry in entries)
        {
            time = entry.Time > time ? entry.Time : time;
            log.Add((entry with { Number = (ulong)log.Count + 1, Previous = before, Time = time }).ToBytes());
            before = AuditEntry.HashOf(log[^1]);
        }

        return log;
    }

    private static AuditHead EndOf(List<byte[]> log) =>
        new(Node, (ulong)log.Count, AuditEntry.HashOf(log[^1]), DateTimeOffset.UnixEpoch, Nonce);

    private static Outcome<Done> Follow(List<byte[]> log, AuditHead end)
    {
        var chain = AuditChain.After(Node, Device.Parsed.Key, 0, AuditChain.Genesis(Device.Parsed.Key));
        foreach (var entry in log)
        {
            if (!chain.Follow(entry).Is(out _, out var refusal))
                return refusal;
        }

        return chain.End(
            end.ToBytes(),
            ((ECDsa)Device.Key).SignData(end.ToBytes(), HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence),
            Nonce
        );
    }
}
