namespace VaultGrid.Enclave.Tests;

public sealed class WrapKeyStatementTests
{
    private static readonly byte[] Point = [4, .. new byte[64]];

    // Node 1/2, the name "k", the point, one second after 1970.
    private static readonly byte[] Fields = [.. Convert.FromHexString("0000000100000002000000016b"), .. Point, 0, 0, 0, 0, 0, 0, 0, 1];

    [Fact]
    public void A_new_one_has_a_tag_that_no_Trust_uses()
    {
        var statement = new WrapKeyStatement(
            new NodeId(new ClusterId(1), 2),
            KeyId.Parse("k"),
            Point,
            DateTimeOffset.FromUnixTimeSeconds(1)
        );

        Assert.Equal([.. "VaultGrid/v2/deal-wrap-key\0"u8, .. Fields], statement.ToBytes());
    }

    [Fact]
    public void One_of_version_1_keeps_the_bytes_that_were_signed_and_its_hash()
    {
        byte[] signed = [.. "VaultGrid/v1/wrap-key\0"u8, .. Fields];

        var statement = WrapKeyStatement.Parse(signed).Value;

        Assert.Equal(signed, statement.ToBytes());
        Assert.Equal(Hash256.Of("wrap-key-statement", signed), statement.Hash());
    }
}
