using VaultGrid.Client.Device;

namespace VaultGrid.Client.Tests;

/// <summary>What a PC and a device take from each other. Trials/device-at-a-pc.md goes the whole way, to a node.</summary>
public sealed class PluggedDeviceTests
{
    private const string Generator = "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
    private const string Accounts = $"010000002b00000001000000026d65{Generator}";

    private static readonly PublicKey Key = PublicKey.Parse(Convert.FromHexString(Generator)).Value;

    // It has no node to ask and no user, so whatever it answers, it has signed nothing.
    private readonly PluggedDevice _device = new(null!, [new PluggedAccount(KeyId.Parse("me"), null!, DerivationPath.Master, Key)], _ =>
        throw new InvalidOperationException("The user was asked.")
    );

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Messages_have_frozen_bytes()
    {
        var signing = PluggedMessages.Ask(new PluggedSigning(Key, SigningAlgorithm.EthereumMessage, [0xaa]));

        Assert.Equal(
            $"0102{Generator}00000010{Convert.ToHexStringLower("ethereum-message"u8)}00000001aa",
            Convert.ToHexStringLower(signing)
        );
        Assert.Equal(Accounts, Convert.ToHexStringLower(await _device.AnswerAsync(new byte[] { 1, 1 }, Cancellation)));
    }

    [Fact]
    public async Task PC_gets_no_digest_no_other_account_and_nothing_unreadable_put_before_the_user()
    {
        var other = PublicKey.Parse(Convert.FromHexString("03" + Generator[2..])).Value;
        byte[][] questions =
        [
            PluggedMessages.Ask(new PluggedSigning(Key, SigningAlgorithm.EcdsaSecp256k1, new byte[32])),
            PluggedMessages.Ask(new PluggedSigning(other, SigningAlgorithm.EthereumMessage, [1])),
            PluggedMessages.Ask(new PluggedSigning(Key, SigningAlgorithm.EthereumTransaction, [1, 2, 3])),
            [],
            [1, 2],
            [2, 1],
        ];

        foreach (var question in questions)
            Assert.NotNull(PluggedMessages.ReadAnswer(await _device.AnswerAsync(question, Cancellation)).Refusal);
    }

    [Fact]
    public async Task PC_takes_no_signature_that_does_not_verify()
    {
        var keys = PluggedDevice.KeysOver(
            async (question, cancel) =>
                (ReadOnlyMemory<byte>)(
                    question.Length == 2
                        ? await _device.AnswerAsync(question, cancel)
                        : PluggedMessages.Answer((byte[])[.. Enumerable.Repeat((byte)1, 65)])
                )
        );
        var listed = Assert.Single((await keys.ListAsync(null, Cancellation)).Value);
        var key = (await keys.OpenAsync(listed.Reference, Cancellation)).Value;

        var signed = await key.SignAsync(new SignInput(SigningAlgorithm.EthereumMessage, new byte[1]), Authorisation.OwnCall, Cancellation);

        Assert.Equal(RefusalCode.EnclaveFault, signed.Refusal?.Code);
    }
}
