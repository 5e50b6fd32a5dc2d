using System.CommandLine;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using VaultGrid.Samples;

var accountArgument = new Argument<string>("account") { Description = "An account of the grid's wallet" };
var portOption = new Option<ushort>("--port") { Description = "The page's port on 127.0.0.1 [default: a free one]" };
var root = new RootCommand(
    "Serves a wallet page for one account on this machine. Connects by the VAULTGRID_* variables of the command line."
)
{
    accountArgument,
    portOption,
};

root.SetAction(
    (line, cancellationToken) =>
        SampleProgram.RunAsync(
            async (grid, _, authorities) =>
            {
                var (account, verifier) = (line.GetRequiredValue(accountArgument), SampleProgram.Verifier(grid, authorities));
                (await WalletRoutes.AccountAsync(grid.Wallet, verifier, account, cancellationToken)).OrThrow();

                // An empty builder reads no configuration, so nothing in the environment can make it listen elsewhere.
                var builder = WebApplication.CreateEmptyBuilder(new());
                builder
                    .Services.AddRoutingCore()
                    .ConfigureHttpJsonOptions(json =>
                        json.SerializerOptions.RespectNullableAnnotations = json.SerializerOptions.RespectRequiredConstructorParameters =
                            true
                    );
                builder
                    .WebHost.UseKestrelCore()
                    .ConfigureKestrel(kestrel =>
                    {
                        kestrel.Listen(IPAddress.Loopback, line.GetValue(portOption));
                        kestrel.Limits.MaxRequestBodySize = 16 * 1024;
                    });

                await using var app = builder.Build();
                var guard = new PageGuard();
                app.Use(guard.InvokeAsync);
                app.MapGet("/", () => Embedded("index.html", "text/html"));
                app.MapGet("/wallet.js", () => Embedded("wallet.js", "text/javascript"));
                app.MapGet("/wallet.css", () => Embedded("wallet.css", "text/css"));
                WalletRoutes.Map(app.MapGroup(PageGuard.Api), grid.Wallet, verifier, account);

                await app.StartAsync(cancellationToken);
                Console.WriteLine($"open {app.Urls.Single()}/#{guard.Token}");
                Console.WriteLine("Ctrl-C stops it");
                await app.WaitForShutdownAsync(cancellationToken);
            }
        )
);
return await root.Parse(args).InvokeAsync();

static IResult Embedded(string name, string type) =>
    Results.Stream(typeof(PageGuard).Assembly.GetManifestResourceStream(name)!, $"{type}; charset=utf-8");
