namespace VaultGrid.Agent.Tests.Pkcs11;

[Collection<TokenTurns>]
public sealed class NginxTests(AgentGrid grid)
{
    // Each worker has its own socket (reuseport), and answers with its process id. Every connection makes a full handshake.
    private const string Script = """
        cat > nginx.conf <<END
        daemon off;
        worker_processes 2;
        user $(id -un) $(id -gn);
        pid nginx.pid;
        ssl_engine pkcs11;
        events {}
        http {
          access_log off;
          $(for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path temp;"; done)
          server {
            listen 127.0.0.1:$PORT ssl reuseport;
            ssl_protocols TLSv1.2 TLSv1.3;
            ssl_certificate $CERTIFICATE;
            ssl_certificate_key "engine:pkcs11:pkcs11:token=vaultgrid;object=$KEY;type=private";
            return 200 "\$pid\n";
          }
        }
        END
        PKCS11_MODULE_PATH=$MODULE nginx -p "$PWD" -c nginx.conf -e stderr &
        trap "kill $!; wait" EXIT
        until [ -s nginx.pid ]; do kill -0 $!; sleep 0.1; done

        get() { curl --disable --silent --show-error --noproxy '*' --cacert "$CA" "$@" "https://127.0.0.1:$PORT/" >> workers; }
        get --tls-max 1.2
        until get --tlsv1.3 || exit; [ "$(sort -u workers | wc -l)" -ge 2 ]; do :; done
        echo "served by $(sort -u workers | wc -l) workers"
        """;

    [Fact]
    public async Task Two_workers_serve_TLS_with_a_shared_key_while_a_holder_is_dead()
    {
        var site = await TokenSite.OfAsync(grid);
        var holder = new NodeId(new ClusterId(1), 1);
        await grid.Local.Node(holder).Process.KillAsync();
        try
        {
            await ServeAsync(site, site.Shared);
        }
        finally
        {
            await grid.Local.RestartAsync(holder, Cancel);
        }
    }

    [Fact]
    public async Task Two_workers_serve_TLS_with_an_RSA_key()
    {
        var site = await TokenSite.OfAsync(grid);
        await ServeAsync(site, site.Rsa);
    }

    private async Task ServeAsync(TokenSite site, AgentKey key)
    {
        var certificate = Path.Combine(grid.CertificatesFolder, $"{key.Name}.pem");
        var said = await site.RunAsync(Script, $"PORT={Testing.FreePort.Take()}", $"KEY={key.Name}", $"CERTIFICATE={certificate}");
        Assert.Contains("served by 2 workers", said, StringComparison.Ordinal);
        Assert.DoesNotContain("exited on signal", said, StringComparison.Ordinal);
    }
}
