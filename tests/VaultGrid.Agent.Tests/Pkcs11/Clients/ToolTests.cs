using System.Security.Cryptography;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>OpenSC's pkcs11-tool and GnuTLS's p11tool.</summary>
[Collection<TokenTurns>]
public sealed class ToolTests(AgentGrid grid)
{
    [Fact]
    public async Task The_self_test_of_pkcs11_tool_passes()
    {
        // It tries every RSA key of the token, so other tests' keys must not be there.
        var site = await TokenSite.OfAsync(grid);
        var socket = Path.Combine(grid.NewFolder(), "agent.sock");
        await using var agent = await grid.StartAgentAsync("--socket", socket, "--offer", $"signer={site.Rsa.Description.Reference}");

        var said = await site.RunAsync(
            "pkcs11-tool --module $MODULE --login --pin unused --test --test-fork --hash-algorithm SHA256 --mgf MGF1-SHA256",
            $"VAULTGRID_AGENT={socket}"
        );

        string[] lines =
        [
            "testing key 0 (signer)",
            "all 4 digest functions",
            "all 4 signature functions",
            "    RSA-PKCS: OK",
            "SHA256-RSA-PKCS: OK",
            "RSA-PKCS-OAEP: OK",
            "No errors",
        ];
        Assert.All(lines, line => Assert.True(said.Contains(line, StringComparison.Ordinal), said));
    }

    [Fact]
    public async Task Threads_of_pkcs11_tool_initialise_at_once()
    {
        var site = await TokenSite.OfAsync(grid);

        var said = await site.RunAsync(
            "pkcs11-tool --module $MODULE --use-locking --list-objects --test-threads ILGISLT0 --test-threads INGISLT0"
        );

        Assert.Equal(2, said.Split('\n').Count(line => line.Contains("returning rv = 0", StringComparison.Ordinal)));
        Assert.DoesNotContain("slot not available", said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("vaultgrid")]
    [InlineData("vaultgrid-secp256k1")]
    public async Task OpenSSL_verifies_an_ECDSA_signature_of_pkcs11_tool(string token)
    {
        var site = await TokenSite.OfAsync(grid);
        var key = token == "vaultgrid" ? site.Shared : site.Secp256k1;

        await site.RunAsync(
            $"""
            echo "$PUBLIC_KEY" > key.pem
            seq 5000 > data
            pkcs11-tool --module "$MODULE" --token-label {token} --id {key.Id:N} --sign --mechanism ECDSA-SHA256 \
              --signature-format openssl --input-file data --output-file signature
            openssl dgst -sha256 -verify key.pem -signature signature data
            """,
            $"PUBLIC_KEY={PemEncoding.WriteString("PUBLIC KEY", key.SubjectPublicKeyInfo.Span)}"
        );
    }

    [Theory]
    [InlineData("P-256")]
    [InlineData("RSA")]
    [InlineData("Ed25519")]
    public async Task GnuTLS_signs_and_verifies_under_the_tokens_public_key(string kind)
    {
        var site = await TokenSite.OfAsync(grid);
        var (token, key, hash) = kind switch
        {
            "RSA" => ("vaultgrid", site.Rsa, "SHA256"),
            "Ed25519" => ("vaultgrid-ed25519", site.Ed25519, "SHA512"),
            _ => ("vaultgrid", site.Shared, "SHA384"),
        };

        var said = await site.RunAsync($"p11tool --provider $MODULE --hash {hash} --test-sign 'pkcs11:token={token};object={key.Name}'");

        Assert.Contains("Verifying against public key in the token... ok", said, StringComparison.Ordinal);
    }
}
