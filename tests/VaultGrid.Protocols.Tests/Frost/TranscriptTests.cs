namespace VaultGrid.Protocols.Tests.Frost;

/// <summary>Three signers sign through the entry point that an enclave calls. Only the generator is the test's.</summary>
public sealed class TranscriptTests
{
    [Theory]
    [InlineData("schnorr", "c23c8272f2cf1eed")]
    [InlineData("taproot", "f74eace00bbfbc95")]
    [InlineData("ed25519", "ffcdb287e88c8581")]
    public async Task Second_implementation_sends_the_same_bytes(string suite, string known)
    {
        using var session = new ThreeSigners(suite);
        var transcript = new Transcript();
        foreach (var (place, commitment) in session.Commitments.Index())
        {
            transcript.Add($"commitment of {place}", commitment.Body);
            transcript.Add($"part of {place}", session.Step(place).Part);
            transcript.Add($"next commitment of {place}", session.Pools[place].Prepare().Value.ToBytes());
        }

        await transcript.AssertAsync(
            "frost.mjs",
            new
            {
                suite,
                signers = ThreeSigners.Indices,
                message = ThreeSigners.Message.ToString(),
            },
            known
        );
    }
}
