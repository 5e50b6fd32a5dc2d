using System.Buffers;
using VaultGrid.Agent.Pkcs11;
using VaultGrid.Pkcs11;
using VaultGrid.Testing.Fuzz;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>A program keeps its module while the agent is upgraded, so these bytes never change.</summary>
public sealed class MessageTests
{
    private const string Request = "01" + "03" + "4000" + "20000000" + "0807060504030201" + "4110000000000000";
    private const string Answer = "00000000" + "40000000";
    private const string Certificate =
        "0807060504030201"
        + "02000000"
        + "23000000"
        + "00000000"
        + "08000000"
        + "0100000000000000"
        + "03000000"
        + "02000000"
        + "6361"
        + "01000000"
        + "01000000"
        + "01";

    [Fact, Quick]
    public void A_request_has_frozen_bytes()
    {
        var header = new RequestHeader(RequestKind.Verify, 0x0102030405060708, MechanismType.Ecdsa, 32, 64);
        var bytes = new byte[RequestHeader.Length];
        header.Write(bytes);

        Assert.Equal(Request, Convert.ToHexStringLower(bytes));
        Assert.True(RequestHeader.TryRead(bytes, out var read));
        Assert.Equal(header, read);
        Assert.Equal(["None", "ListObjects", "Sign", "Verify", "Encrypt", "Decrypt"], Enum.GetNames<RequestKind>());
    }

    [Fact, Quick]
    public void An_answer_has_frozen_bytes() =>
        Assert.StartsWith(Answer, Convert.ToHexStringLower(ScriptedAgent.Ok(new byte[64])), StringComparison.Ordinal);

    [Fact, Quick]
    public void An_object_has_frozen_bytes()
    {
        var bytes = new ArrayBufferWriter<byte>();
        new ObjectBuilder()
            .Numbers(AttributeType.Class, (ulong)ObjectClass.Certificate)
            .Bytes(AttributeType.Label, "ca"u8)
            .Flags(true, AttributeType.Token)
            .WriteTo(bytes, 0x0102030405060708, Slot.Secp256k1);

        Assert.Equal(Certificate, Convert.ToHexStringLower(bytes.WrittenSpan));
    }

    [Fact, Quick]
    public void A_changed_request_is_refused_or_written_back_the_same() => Fuzz(Request, bytes =>
        {
            if (!RequestHeader.TryRead(bytes, out var header))
                return false;
            var written = new byte[RequestHeader.Length];
            header.Write(written);
            Assert.Equal(bytes, written);
            Assert.InRange(header.DataLength, 0, RequestHeader.MaximumData);
            Assert.InRange(header.SignatureLength, 0, RequestHeader.MaximumSignature);
            return true;
        });

    [Fact, Quick]
    public void A_changed_answer_is_refused_or_within_the_limit() => Fuzz(Answer, bytes =>
        {
            var isRead = AnswerHeader.TryRead(bytes, out var header);
            Assert.InRange(header.OutputLength, 0, AnswerHeader.MaximumOutput);
            return isRead;
        });

    // An exception in the module would end its host.
    [Fact, Quick]
    public void A_changed_list_is_refused_or_readable_to_its_end() =>
        Fuzz(new string('0', 2 * ObjectList.RevisionLength) + Certificate + Certificate, bytes =>
        {
            if (!ObjectList.TryCount(bytes, out var count))
                return false;
            var offset = ObjectList.RevisionLength;
            for (; count > 0; count--)
            {
                var next = new TokenObject(bytes.AsSpan(offset));
                _ = (next.Handle, next.Slot, next.Has(AttributeType.Sign), next.Has(AttributeType.Class, 0));
                offset += next.Length;
            }

            Assert.Equal(bytes.Length, offset);
            return true;
        });

    private static void Fuzz(string seed, Func<byte[], bool> accepts)
    {
        var target = new FuzzTarget("pkcs11", bytes => accepts(bytes) ? FuzzTarget.Accepted : "refused");
        var run = new FuzzRun(target, [Convert.FromHexString(seed)], seed: 11);
        run.Go(Soak.IsOn ? 1_000_000 : 20_000);
        Assert.Equal(2, run.Ways);
    }
}
