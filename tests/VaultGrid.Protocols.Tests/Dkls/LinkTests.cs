using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Tests.Dkls;

public sealed class LinkTests : IDisposable
{
    private readonly Holders _holders = new();
    private readonly SessionHeader _header = Holders.Header(LinkProtocol.Name, [1, 2]);

    public void Dispose() => _holders.Dispose();

    [Fact]
    public void Each_side_has_the_seeds_that_its_delta_chose()
    {
        using var one = Holders.CopyOfLink(1, 2);
        using var other = Holders.CopyOfLink(2, 1);
        Assert.Equal(one.Id, other.Id);
        foreach (var (chooser, sender) in new[] { (one, other), (other, one) })
        {
            var (own, zeros, ones) = (Seeds(chooser.Own), Seeds(sender.Zeros), Seeds(sender.Ones));
            Assert.Equal(own.Select((_, c) => Bits.At(chooser.Delta.Span, c) == 0 ? zeros[c] : ones[c]), own);
            Assert.Distinct(zeros.Concat(ones));
        }
    }

    [Fact]
    public void Reflected_message_gives_seeds_that_all_differ() => AssertSeedsDiffer(own => own);

    [Fact]
    public void One_point_in_every_place_gives_seeds_that_all_differ() =>
        AssertSeedsDiffer(own => [.. Enumerable.Repeat(own[..32], 257).SelectMany(point => point)]);

    [Theory]
    [InlineData("cut")]
    [InlineData("extended")]
    [InlineData("Y is the identity")]
    [InlineData("P is the identity")]
    [InlineData("P is no point")]
    [InlineData("K is the identity")]
    public void Malformed_message_accuses_its_sender_and_leaves_the_old_link(string mistake)
    {
        _holders.Linked(1, 2);
        var fault = Receive(body =>
            mistake switch
            {
                "cut" => body[..^1],
                "extended" => [.. body, 0],
                "Y is the identity" => [.. new byte[32], .. body[32..]],
                "P is the identity" => [.. body[..32], .. new byte[32], .. body[64..]],
                "P is no point" => [.. body[..32], .. Enumerable.Repeat((byte)0xFF, 32), .. body[64..]],
                _ => [.. body[..32], .. (-Map(body[64..96])).Bytes, .. body[64..]],
            }
        );
        Faults.AssertAccuses(fault, DklsCheck.Form, 2);
        Assert.True(_holders.HasLink(1, 2));

        // Map(1, 0, 0, P)
        GroupElement Map(byte[] point)
        {
            var uniform = new byte[64];
            KeyedShake.Expand(DklsHash.Of("map", _header.Hash.AsSpan(), [1, 0]), 0, 1, point, uniform);
            return PrimeGroup.Ristretto255.MapUniform(uniform);
        }
    }

    [Fact]
    public void Missing_message_names_nobody()
    {
        using var run = _holders.OpenLink(_header, 0);
        Faults.AssertNamesNobody(run.Receive(new(LinkProtocol.Round, [], null, Holders.Random)).Fault, RefusalCode.SessionMismatch);
        Assert.False(_holders.HasLink(1, 2));
    }

    [Fact]
    public void Link_is_made_by_two_holders_of_the_version_without_a_request()
    {
        Assert.Equal(RefusalCode.StateConflict, Refusal(Holders.Header(DklsProtocol.Name, [1, 2])));
        Assert.Equal(RefusalCode.StateConflict, Refusal(Holders.Header(LinkProtocol.Name, [1, 2], version: 2)));
        Assert.Equal(RefusalCode.RequestConflict, Refusal(Holders.Header(LinkProtocol.Name, [1, 2], new SessionSubject.Request(default))));
        Assert.Equal(RefusalCode.InputMalformed, Refusal(Holders.Header(LinkProtocol.Name, [1, 2, 3])));
        Assert.Equal(RefusalCode.InputMalformed, Refusal(Holders.Header(LinkProtocol.Name, [1, 1])));

        RefusalCode? Refusal(SessionHeader header)
        {
            DklsHolder[] pair = [.. header.Participants.Select(participant => Holders.Holder((int)participant.Node))];
            return LinkProtocol.Open(_holders.Shares[1], _holders.Links[1], header, 0, pair, Holders.Random).Refusal?.Code;
        }
    }

    private static string[] Seeds(SecretBytes seeds) => [.. seeds.Span.ToArray().Chunk(32).Select(seed => Hex.Encode(seed))];

    // Holder 1 gets, in the name of holder 2, something made of its own body.
    private SessionFault? Receive(Func<byte[], byte[]> make)
    {
        using var run = _holders.OpenLink(_header, 0);
        var message = new RoundMessage(_header, LinkProtocol.Round, 1, 0, _header.Hash, make(run.Opening.Single().Body.ToArray()));
        return run.Receive(SessionInput.Of(message, Holders.Random)).Fault;
    }

    private void AssertSeedsDiffer(Func<byte[], byte[]> make)
    {
        Assert.Null(Receive(make));
        using var lease = _holders.Lease(1, 2)!;
        using var secrets = lease.Open();
        Assert.Distinct(Seeds(secrets.Own).Concat(Seeds(secrets.Zeros)).Concat(Seeds(secrets.Ones)));
    }
}
