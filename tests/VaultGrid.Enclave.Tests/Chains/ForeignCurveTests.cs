namespace VaultGrid.Enclave.Tests;

/// <summary>A policy can list an algorithm that its key's curve lacks.</summary>
public sealed class ForeignCurveTests
{
    // The signature would be of SHA-256 of the message, which is what Tron signs of other bytes.
    [Fact]
    public async Task A_key_on_secp256k1_signs_no_message_of_solana()
    {
        await using var keys = await JudgedClusterKeys.StartAsync();
        var policy = keys.Grid.KeyPolicy() with { Algorithms = [SigningAlgorithm.SolanaTransaction] };
        var message = new SolanaDraft(SolanaDraft.Somebody("a"), SolanaDraft.Somebody("a"), SolanaDraft.Somebody("b"), 1).ToBytes();
        var subject = new SigningSubject.Document(SigningAlgorithm.SolanaTransaction, Hash256.Sha256(message));
        var request = keys.Grid.Sign(await keys.CreateAsync(policy), policy, subject, "m/44'/60'/0'/0/0");

        Assert.Equal(RefusalCode.InputUnsupported, (await keys.SignAsync(keys.Grid.Approved(request, message), parts: 1)).Refusal?.Code);
    }
}
