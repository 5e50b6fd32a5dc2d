using System.Security.Cryptography;

namespace VaultGrid.Agent.Tests.Pkcs11;

[Collection<TokenTurns>]
public sealed class OpenSshTests(AgentGrid grid)
{
    // The server is the script's own. It reads no file of the user's, admits the one key, and runs one fixed command.
    private const string Script = """
        echo "$PUBLIC_KEY" > key.pem
        ssh-keygen -i -m PKCS8 -f key.pem > key.pub
        ssh-keygen -q -t ed25519 -N '' -f host
        echo "[127.0.0.1]:$PORT $(cat host.pub)" > known_hosts
        cat > sshd_config <<END
        ListenAddress 127.0.0.1:$PORT
        HostKey $PWD/host
        PidFile $PWD/sshd.pid
        AuthorizedKeysFile $PWD/key.pub
        AuthenticationMethods publickey
        StrictModes no
        PermitUserRC no
        ForceCommand echo logged in with the vault
        END
        [ "$(id -u)" != 0 ] || mkdir -p /run/sshd

        export SSH_AUTH_SOCK=$PWD/ssh.sock
        trap 'kill $(jobs -p); wait' EXIT
        "$(command -v sshd)" -D -e -f sshd_config &
        until [ -s sshd.pid ]; do kill -0 $!; sleep 0.1; done
        ssh-agent -D -a "$SSH_AUTH_SOCK" -P "$(realpath "$MODULE")" > agent.log &
        until [ -s agent.log ]; do kill -0 $!; sleep 0.1; done

        SSH_ASKPASS=true SSH_ASKPASS_REQUIRE=force ssh-add -s "$MODULE"
        ssh -F none -o BatchMode=yes -o IdentitiesOnly=yes -i key.pub -o UserKnownHostsFile=known_hosts -p "$PORT" 127.0.0.1 true
        """;

    // The site also has a secp256k1 key, which would end ssh-agent if it saw it.
    [Theory]
    [InlineData("P-256")]
    [InlineData("RSA")]
    public async Task Ssh_agent_logs_in(string kind)
    {
        var site = await TokenSite.OfAsync(grid);
        var key = kind == "RSA" ? site.Rsa : site.Shared;

        var said = await site.RunAsync(
            Script,
            $"PORT={Testing.FreePort.Take()}",
            $"PUBLIC_KEY={PemEncoding.WriteString("PUBLIC KEY", key.SubjectPublicKeyInfo.Span)}"
        );

        Assert.Contains("logged in with the vault", said, StringComparison.Ordinal);
    }
}
