using VaultGrid.Cli.Trusts;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Somebody with the Operator CA's key and the grid tries to take over a chain of Trusts.</summary>
public sealed class OperatorCaTests(LyingGrid grid) : LyingGridTest(grid)
{
    [Fact]
    public async Task Operator_CA_cannot_continue_a_chain()
    {
        var chain = await new DomainDesk(User).ChainAsync("operator");
        var first = TrustFile.Read(User.PathOf("operator.trust"));
        var number = uint.Parse(first.Body.Operators[0].Identity.Uri.Split('/')[^1], null);
        using var twin = Real.Ceremony.Operator(number);
        var next = LocalTrusts.Write(first.Body, chain, first.Body.Hsms, [twin], quorum: 1);

        var signed = Trust.Of(next).With(twin.Sign(next)).Value;
        var answer = await Silo.Enclave(Node(1, 1)).AskAsync(new SealTrustCall(signed.ToBytes(), [first.ToBytes()], []), Cancel);

        Assert.Equal(RefusalCode.TrustQuorum, answer.Refusal?.Code);
    }
}
