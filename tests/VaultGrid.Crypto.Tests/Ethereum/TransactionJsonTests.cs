using System.Text;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

public sealed class TransactionJsonTests
{
    private const string To = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
    private const string Fees = "\"maxFeePerGas\":\"30000000000\",\"maxPriorityFeePerGas\":\"1500000000\"";
    private const string Payment = $"\"chainId\":\"1\",\"nonce\":\"3\",\"to\":\"{To}\",\"value\":\"1000\",\"gas\":\"21000\"";
    private const string Same = $"{{{Payment},{Fees}}}";

    [Theory]
    [InlineData(
        """{"type":2,"to":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","data":"0x","nonce":3,"gasLimit":"21000","gasPrice":null,"maxPriorityFeePerGas":"1500000000","maxFeePerGas":"30000000000","value":"1000","chainId":"1","sig":null,"accessList":[]}"""
    )]
    [InlineData(
        """{"from":"0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc","to":"0x70997970c51812dc3a010c7d01b50e0d17dc79c8","gas":"0x5208","maxFeePerGas":"0x6fc23ac00","maxPriorityFeePerGas":"0x59682f00","value":"0x3e8","nonce":"0x3","chainId":"0x1","input":"0x","type":"0x2"}"""
    )]
    [InlineData(
        """{"type":"eip1559","to":"0x70997970C51812DC3A010C7D01B50E0D17DC79C8","gas":21000,"gasLimit":21000,"maxFeePerGas":30000000000,"maxPriorityFeePerGas":1500000000,"value":1000,"nonce":3,"chainId":1,"data":"0x","input":"0x"}"""
    )]
    [InlineData(
        """{"account":{"address":"0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC","type":"json-rpc"},"type":"eip1559","to":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","gas":"21000","maxFeePerGas":"30000000000","maxPriorityFeePerGas":"1500000000","value":"1000","nonce":3,"chainId":1}"""
    )]
    public void One_transaction_is_the_same_from_every_library(string json) => Assert.Equal(Read(Same), Read(json));

    [Theory]
    [InlineData("", "gasPrice", typeof(Eip155Transaction))]
    [InlineData("\"accessList\":[],", "gasPrice", typeof(Eip2930Transaction))]
    [InlineData("\"type\":0,\"accessList\":[],", "gasPrice", typeof(Eip155Transaction))]
    [InlineData("\"accessList\":[],\"maxPriorityFeePerGas\":0,", "maxFeePerGas", typeof(Eip1559Transaction))]
    public void A_missing_type_is_what_the_members_say(string more, string price, Type type) =>
        Assert.IsType(type, TransactionJson.Parse(Encoding.UTF8.GetBytes($"{{{more}{Payment},\"{price}\":\"5\"}}")).Value.Transaction);

    [Fact]
    public void Whom_it_is_from_is_told_and_not_signed()
    {
        var read = TransactionJson.Parse(Encoding.UTF8.GetBytes($"{{\"from\":\"{To}\",{Same[1..]}")).Value;
        Assert.Equal(To, read.From.ToString());
        Assert.Equal(Read(Same), Hex.Encode(read.Transaction.EncodeUnsigned()));
    }

    [Fact]
    public void A_call_may_leave_out_its_value_and_a_creation_its_recipient()
    {
        var creation = TransactionJson
            .Parse("""{"chainId":1,"nonce":0,"gas":90000,"gasPrice":"7","input":"0x6000"}"""u8.ToArray())
            .Value.Transaction;
        Assert.Null(creation.To);
        Assert.True(creation.Value.IsZero);
    }

    [Theory]
    [InlineData("\"gasPrice\":\"5\"", "'gasPrice' doesn't belong to a transaction of type 2")]
    [InlineData("\"type\":0,\"gasPrice\":5", "'maxFeePerGas' doesn't belong to a transaction of type 0")]
    [InlineData("\"type\":5", "'type' is 5")]
    [InlineData("\"type\":\"0x7e\"", "'type' is 126")]
    [InlineData("\"gasLimit\":\"21001\"", "'gasLimit' and 'gas' mean the same and differ")]
    [InlineData("\"data\":\"0x00\",\"input\":\"0x01\"", "'input' and 'data' mean the same and differ")]
    [InlineData("\"r\":\"0x01\"", "'r' is of a signed transaction")]
    [InlineData(
        "\"blockNumber\":\"0x01\",\"v\":1",
        "'blockNumber' is of a signed transaction; of one that a node answered leave out v, blockNumber"
    )]
    [InlineData("\"method\":\"eth_sendTransaction\",\"params\":[]", "it is a call to a wallet (JSON-RPC)")]
    [InlineData("\"type\":3,\"blobs\":[\"0x00\"]", "'blobs' isn't signed")]
    [InlineData("\"gasPriority\":null", "'gasPriority' is not a member")]
    [InlineData("\"\\u202e\":1", "'?' is not a member")]
    [InlineData("\"value\":\"1000\"", "'value' stands twice")]
    [InlineData("\"data\":\"0x0\"", "'data' is not 0x and an even number")]
    [InlineData("\"data\":17", "'data' is not a string")]
    [InlineData("\"from\":\"0x70997970c51812dc3A010C7d01b50e0d17dc79C8\"", "'from': the checksum")]
    [InlineData("\"accessList\":[{\"address\":\"0x70997970C51812dc3A010C7d01b50e0d17dc79C8\"}]", "an entry of 'accessList'")]
    [InlineData("\"accessList\":{}", "'accessList' is not an array")]
    [InlineData("\"authorizationList\":[{}]", "'chainId' is missing in 'authorizationList'")]
    public void What_is_not_understood_is_named(string member, string fault) => AssertRefused($"{{{member},{Same[1..]}", fault);

    [Theory]
    [InlineData("\"value\":1e3", "'value' is not a whole number of digits alone")]
    [InlineData("\"value\":1.5", "'value' is not a whole number of digits alone")]
    [InlineData("\"value\":9007199254740993", "'value' is a number above 2^53")]
    [InlineData("\"value\":\"-1\"", "'value' is neither a decimal number nor")]
    [InlineData("\"value\":true", "'value' is not a number")]
    [InlineData("\"value\":\"0x\"", "'value' is neither a decimal number nor")]
    [InlineData("\"value\":null", "'value' is missing")]
    public void An_amount_is_whole_and_exact(string value, string fault) =>
        AssertRefused(Same.Replace("\"value\":\"1000\"", value, StringComparison.Ordinal), fault);

    private static void AssertRefused(string json, string fault)
    {
        var refusal = TransactionJson.Parse(Encoding.UTF8.GetBytes(json)).Refusal;
        Assert.Equal(RefusalCode.TransactionMalformed, refusal!.Code);
        Assert.StartsWith(fault, refusal.Detail, StringComparison.Ordinal);
    }

    private static string Read(string json) =>
        Hex.Encode(TransactionJson.Parse(Encoding.UTF8.GetBytes(json)).Value.Transaction.EncodeUnsigned());
}
