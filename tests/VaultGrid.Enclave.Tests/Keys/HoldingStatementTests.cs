using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>What a holder states of a shared key, for a silo that did not coordinate its changes.</summary>
public sealed class HoldingStatementTests
{
    [Fact]
    public void Statement_keeps_its_bytes()
    {
        static Hash256 Filled(byte value) => new([.. Enumerable.Repeat(value, Hash256.Length)]);
        var record = new ApprovedRecord(new byte[] { 4 }, [], default, DateTimeOffset.UnixEpoch, new byte[] { 5 }, new byte[] { 6 });
        var statement = new HoldingStatement(NodeId.Parse("1/2"), Filled(1), Filled(2), 3, [record], Filled(7), new byte[] { 0, 2 });

        Assert.Equal(
            "5661756c74477269642f76312f686f6c64696e672d73746174656d656e740000000001000000020101010101010101010101010101010101"
                + "0101010101010101010101010101010202020202020202020202020202020202020202020202020202020202020202000000000000000300"
                + "0000010000000104000000000000000000000000000000000000000105000000010607070707070707070707070707070707070707070707"
                + "07070707070707070707000000020002",
            Convert.ToHexStringLower(statement.ToBytes())
        );
        Assert.Equal(statement.ToBytes(), HoldingStatement.Parse(statement.ToBytes()).Value.ToBytes());
    }

    [Fact]
    public async Task Holder_signs_its_policy_and_the_deletion_and_states_nothing_of_other_keys()
    {
        await using var shared = await SharedGrid.StartAsync();
        var (holder, policy) = (shared["1/1"], shared.Policy(KeyKind.Ed25519));
        var made = await shared.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        var deletion = shared.DeleteRequest(made.Key, policy);
        _ = await holder.AskAsync(deletion);

        var signed = await holder.AskAsync(new DescribeHoldingCall(made.Key));

        var (said, device) = (HoldingStatement.Parse(signed.Statement.Span).Value, RoleCertificate.Parse(signed.Certificate.Span).Value);
        Assert.True(device.Key.VerifiesStatement(signed.Statement.Span, signed.Signature.Span));
        Assert.Equal((device.Identity.Node, made.Key, policy.Hash(), 1ul), (said.Node, said.Key, said.Policy, said.PolicyNumber));
        Assert.Equal(deletion.Request.ToArray(), Assert.Single(said.Records).Request.ToArray());
        await holder.RefusesAsync(RefusalCode.KeyUnknown, new DescribeHoldingCall(policy.Hash()));
        await holder.RefusesAsync(RefusalCode.KeyUnknown, new DescribeHoldingCall((await holder.CreateKeyAsync()).Key));
    }
}
