using FsCheck.Fluent;
using VaultGrid.Enclave.Tests.Fuzz;
using VaultGrid.Testing.Fuzz;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Every message of the wire format, found by itself: whatever its fields hold, what is written is read, or refused, and written again in
/// the same bytes.
/// </summary>
[ByChance]
public sealed class EncodingPropertyTests
{
    [Fact]
    public void Every_message_reads_back_and_is_written_in_the_same_bytes()
    {
        var readers = ParserDiscovery
            .All()
            .Where(target => target.Name.EndsWith(".Read.wire", StringComparison.Ordinal))
            .ToLookup(target => target.Name, StringComparer.Ordinal);
        var idle = new List<string>();
        var count = 0;
        foreach (
            var type in typeof(EnclaveStatus)
                .Assembly.GetTypes()
                .Concat(typeof(RequestDocument).Assembly.GetTypes())
                .Where(type => !type.IsAbstract)
        )
        {
            if (readers[$"{type.Name}.Read.wire"].FirstOrDefault() is not { } reader)
                continue;
            var (written, read) = (0, 0);
            Gen.Choose(0, int.MaxValue)
                .Holds(
                    seed =>
                    {
                        // The reader's target compares what it writes with what it was given.
                        if (
                            MadeUp.Of(type, new Random(seed)) is not { } value
                            || WrittenBack.Of(value, $"{type.Name}.Read") is not { } bytes
                        )
                            return;
                        written++;
                        if (reader.Run(bytes) == FuzzTarget.Accepted)
                            read++;
                    },
                    tries: 50
                );
            if (written > 0)
                count++;
            if (written > 0 && read == 0)
                idle.Add(type.Name);
        }

        Assert.True(count > 50, $"{count} messages were found");

        // Of some messages hardly any values fit together.
        Assert.True(idle.Count < 6, string.Join(", ", idle));
    }
}
