using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

/// <summary>Empty blocks of real networks, with the hashes that their nodes computed.</summary>
public sealed class BftHeaderTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const string Block = "eth_getBlockByNumber",
        Qbft = "QBFT of Besu 26.5";

    private const string Shared = """
        {
          "sha3Uncles": "0x1dcc4de8dec75d7aab85b567b6ccd41ad312451b948a7413f0a142fd40d49347",
          "transactionsRoot": "0x56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421",
          "receiptsRoot": "0x56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421",
          "mixHash": "0x63746963616c2062797a616e74696e65206661756c7420746f6c6572616e6365",
          "difficulty": "0x1", "gasUsed": "0x0", "nonce": "0x0000000000000000",
        """;

    private static readonly Dictionary<string, string> Headers = new()
    {
        [Qbft] = """
            "number": "0x8", "gasLimit": "0x1fffffffffffff", "timestamp": "0x6a995aab", "baseFeePerGas": "0x0",
            "hash": "0x1a9844e08dff8da0cc250ae87c7b85af700e6846ce34146b73ef2adada38dabb",
            "parentHash": "0x2a647d2db079ee05f5d352e170666f025310591aeba17ca3af1ed77c234d395f",
            "stateRoot": "0xd26a2aa6b56e0012de6218d8f3e4d1831ca6ba8c06d11f7b2eb990b9d9e0615c",
            "miner": "0xc1274b8f2edc38f30b28c324b279367845ba9d15",
            "extraData": "0xf90144a00000000000000000000000000000000000626573752032362e352e302d524332f85494be182dd900c604d029049e55b0139b0b0cc8ca4d94c1274b8f2edc38f30b28c324b279367845ba9d1594c81fe72045c922d5f1398fea20b42035dfa2302c94d10b20cbeeccfb414a5a692f1fcc4777da3a7131c080f8c9b8418a88f583d91db6bb5c4542866ef9a93e24aaa6e42a7cc8e2a87576c218c8ff654cc54d67f303a380ce60cff9daeb190a9f775128a9a16ee7e3cfb44d1147f59c01b841d8496d5fa3b5b5c59aee2ec95741d36c8f1548f38fdccabd22e3b5e95475efce0ea25d4e1bc2a577a00c3adef14cfdc1f520f043e8188e9281cf5504eaf0b87200b841b347fae32de308cf84dde0090d09ee42b4f8e8e2aad3ab8081623084ac178dba02798c2f44e04d9de41bbdaa45166c35a20ec8abb787e73b66ec728d7c38830900"
            """,
        ["IBFT 2.0 of Besu"] = """
            "number": "0x1892f", "gasLimit": "0x5f5e100", "timestamp": "0x60e2d3cd",
            "hash": "0x1554b4e9630243666d846dfe5339adb4fadde1c127d7dd52f287a4a0c6d08994",
            "parentHash": "0x7c3a8fd89f73912f0c76ac485907bf6485aa0114416d7f44ac8564b71492124a",
            "stateRoot": "0xf60a2a5ccd66ff43c0f4bfb9b0b4e67a80de725cdc445b5992607c8033e603d6",
            "miner": "0xca31306798b41bc81c43094a1e0462890ce7a673",
            "extraData": "0xf882a00000000000000000000000000000000000000000000000000000000000000000d594ca31306798b41bc81c43094a1e0462890ce7a673808400000000f843b84141d126be3fad3947774970043207d182e9544925eb873e6a42e359027eeb239f55319d436301cce9dc1c0f580730b90d58a048d38d6c7df928bef7dd813c333700"
            """,
        ["IBFT of Quorum, on Ledgerium's test network"] = """
            "number": "0xc8", "gasLimit": "0x1ffffffffffc20", "timestamp": "0x5d393ed9",
            "hash": "0x608a2fb0693c6f71ccdfef70ee1ff0a09ad6fc2a0c741d7c7b1602ae6be29e6f",
            "parentHash": "0x7998aafff29a8db356c8328698eaaa6bdad7c2d1e7e1e8311ca5316b04bb6202",
            "stateRoot": "0xd936ec34269d2f46f0e56043e37e07cd3dc5e6dcb0c1d9ea124aec950040c3f9",
            "miner": "0x0000000000000000000000000000000000000000",
            "extraData": "0xd98301080c846765746889676f312e31312e3131856c696e7578000000000000f90164f85494645cab2686477cd244562d4bd95a75f157a4c05594a79f57a6884a71a25fd17c21549796a53c06737694f232a4bf183cf17d09bea23e19ceff58ad9dbfed94f7dce95345c5a5917360571165260cf0e8d98918b841ee0dad47729398aebc51b9fc1b0858fff57ad679b5b3335252da8bae63bfd8e020b7b0ceb94125463644998ed112bddef05855aebf39701e718c5ed6189fb2da00f8c9b841620ec5a5a2a71c97b2c98cb6f0cf3b2cac9991c686810ac6838d625d0485545e2d25c84ffa13263b70f759f760d15f48cb91dbe5335e3a9c36ea5ce70415b44800b8416866fde0548f3399114ade4c99dea4e911c582ad90ba2c09a90ae553dba1e0c05036f62af159754d47f04e521052e33f4fb373e2daebb72bb8ad7f9d8988120701b8419ab74eb8dac86eb43273acbc8951cc2d51b766c234ceebfd2031da606ac26ec6077db987b7101c33dd662e37ca8fa862f6b20266fd57334b015f0162a1527ff401"
            """,
    };

    public static TheoryData<string> Kinds => [.. Headers.Keys];

    [Theory, MemberData(nameof(Kinds))]
    public async Task Header_is_verified_and_its_hash_covers_the_state_root(string kind)
    {
        var client = await ThroughAsync(1);
        Nodes[0].Lie(Block, _ => HeaderOf(kind));
        var header = await client.HeaderAsync().Value();
        Assert.Equal(($"{HeaderOf(kind)["hash"]}", $"{HeaderOf(kind)["stateRoot"]}"), ($"{header.Hash}", $"{header.StateRoot}"));

        Nodes[0].Lie(Block, _ => With("stateRoot", $"{header.ParentHash}")(HeaderOf(kind)));
        await client.HeaderAsync().Refused(RefusalCode.ChainProof);
    }

    [Fact]
    public async Task Nodes_agree_on_a_block_that_they_committed_in_other_rounds_with_other_seals()
    {
        var client = await ThroughAsync(2);
        var ofRoundOne = $"{HeaderOf(Qbft)["extraData"]}".Replace("c080f8c9b8418a", "c001f8c9b8418b", StringComparison.Ordinal);
        Nodes[0].Lie(Block, _ => HeaderOf(Qbft));
        Nodes[1].Lie(Block, _ => With("extraData", ofRoundOne)(HeaderOf(Qbft)));

        Assert.Equal(8UL, (await client.HeaderAsync().Value()).Number);
    }

    private static JsonNode HeaderOf(string kind) =>
        JsonNode.Parse($$"""{{Shared}} "logsBloom": "0x{{new string('0', 512)}}", {{Headers[kind]}} }""")!;
}
