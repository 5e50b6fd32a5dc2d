using System.Text.Json;
using VaultGrid.Agent.Ethereum;

namespace VaultGrid.Agent.Tests.Ethereum;

public sealed class SendRecordTests
{
    // The transaction is the example of EIP-155.
    internal const string Version1 =
        """{"version":1,"id":"rpc-1","intent":"0x6727ae7010d52924bf20d057e724311be901a7a7fd93499127708bc7ff23b7ef","state":"Answered","transaction":"0xec098504a817c800825208943535353535353535353535353535353535353535880de0b6b3a764000080018080","expires":1800000000,"wallet":"treasury","request":"0x7b7d","offered":["0xf86c098504a817c800825208943535353535353535353535353535353535353535880de0b6b3a76400008025a028ef61340bd939bc2195fe537567866003e1a15d3c71ff63e1590620aa636276a067cbe9d8997f761aecb703304b3800ccf555c9f3dc64214b297fb1966a3b6d83"],"hash":"0x33469b22e9f636356c4160a87eb19df52b7412e8eac32a4a55ffe88ea8350788","rival":null}""";

    [Fact]
    public void Stored_form_and_intent_of_version_1_are_frozen()
    {
        var call = JsonElement.Parse(
            """{"from":"0x9d8A62f656a8d1615C1294fd71e9CFb3E4855A4F","to":"0x3535353535353535353535353535353535353535","value":"0xde0b6b3a7640000"}"""
        );

        var record = SendRecord.FromJson(Version1)!;

        Assert.Equal(TransactionCall.Of(call, 1).Value.Intent, record.Intent);
        Assert.Equal((9UL, SendState.Answered, record.Hash), (record.Nonce, record.State, (Hash256?)record.Signed!.Hash));
        Assert.Equal(Version1, record.ToJson());
        Assert.Null(SendRecord.FromJson(Version1.Replace("\"version\":1", "\"version\":2", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Send_is_repeated_only_if_its_answer_was_lost()
    {
        using var hangUp = new CancellationTokenSource();
        var record = SendRecord.FromJson(Version1)! with { State = SendState.Accepted };
        var (sent, unsent) = (record with { Delivery = new(null, hangUp.Token) }, record with { Delivery = new(null, hangUp.Token) });
        await sent.Delivery!.SendAsync(() => Task.CompletedTask);
        Assert.False(unsent.IsRepeatedBy(record.Intent, null));

        await hangUp.CancelAsync();

        Assert.False(sent.IsRepeatedBy(record.Intent, null));
        Assert.True(unsent.IsRepeatedBy(record.Intent, null));
        Assert.False(unsent.IsRepeatedBy(record.Intent, 10));
    }
}
