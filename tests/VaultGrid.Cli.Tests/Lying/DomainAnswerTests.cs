using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay answers a call on a Domain in the HSM's place. Anybody can encrypt to a call's answer key.</summary>
public sealed class DomainAnswerTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Calls = "POST */calls";
    private const string Refused = "enclave.fault";

    private readonly DomainId _domain = LocalTrusts.NewDomain();

    [Fact]
    public async Task Relay_cannot_have_a_file_written_that_never_opens()
    {
        await CreateAsync("aes-256");
        Action<JsonNode>[] lies =
        [
            answer => answer["result"] = Hex.Encode(RandomNumberGenerator.GetBytes(FileKeyWrap.Length)),
            answer => answer["master"] = 2,
        ];

        foreach (var lie in lies)
        {
            Relay.Change(Calls, lie);
            await User.FailAsync($"echo salaries | vaultgrid encrypt --domain {_domain} - lost.vault {As("keeper")} --json", Refused);
            Assert.False(File.Exists(User.PathOf("lost.vault")));
            BeHonest();
        }
    }

    [Fact]
    public async Task Relay_cannot_pass_off_a_file_under_a_key_of_its_own()
    {
        await CreateAsync("aes-256");
        using var own = SecretBytes.Random(FileKeyWrap.KeyLength);
        var header = FileHeader.Create(FileHeader.NewStreamPart(), _domain.Value, 1, new byte[FileKeyWrap.Length]).Value;
        using (var plaintext = new MemoryStream("pay the relay"u8.ToArray()))
        await using (var forged = File.Create(User.PathOf("forged.vault")))
            await FileEncryption.EncryptAsync(own, header, plaintext, forged, cancellationToken: Cancel);
        AnswerWith(own);

        await User.FailAsync($"vaultgrid decrypt forged.vault back {As("keeper")} --json", Refused);
    }

    [Fact]
    public async Task Relay_cannot_choose_what_an_RSA_ciphertext_decrypts_to()
    {
        await CreateAsync("rsa-3072");
        await File.WriteAllBytesAsync(User.PathOf("ciphertext"), new byte[384], Cancel);
        using var own = SecretBytes.Random(32);
        AnswerWith(own);

        await User.FailAsync($"vaultgrid domain use decrypt {_domain} ciphertext --out back {As("keeper")} --json", Refused);
    }

    private void AnswerWith(SecretBytes secret) => Relay.On(Calls, call =>
        {
            var body = Convert.FromHexString(((string)call.Json["body"]!)[2..]);
            var answerKey = P256PublicKey.Parse(CallBody.Parse(body).Value.AnswerKey.Span).Value;
            var box = SealedBox.Seal(answerKey, CallSecrets.InAnswer(body), [], secret);
            return Task.FromResult(
                RelayAnswer.Of(
                    new JsonObject
                    {
                        ["node"] = "1/1",
                        ["master"] = 1,
                        ["result"] = Hex.Encode(box),
                    }
                )
            );
        });

    private async Task CreateAsync(string kind)
    {
        var desk = new DomainDesk(User);
        var chain = await desk.ChainAsync("operator");
        await desk.ClientAsync("keeper");
        await User.RunAsync(
            $"vaultgrid key create {_domain} --custody domain --kind {kind} --chain {chain} --user keeper.pem {As("operator")}"
        );
    }
}
