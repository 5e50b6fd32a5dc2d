using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using VaultGrid;
using VaultGrid.Client;
using VaultGrid.Client.Hosting;

var builder = Host.CreateApplicationBuilder();
builder.AddVaultGridGrainClient();
builder.Services.AddVaultGrid();
builder.Logging.AddFilter("Orleans", LogLevel.Critical);
using var host = builder.Build();
await host.StartAsync();
var wallet = host.Services.GetRequiredService<IOwnCallWallet>();
var stopping = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;

// Each line of the file is a payment.
var lines = File.ReadAllLines(args[0]).Where(line => !string.IsNullOrWhiteSpace(line)).ToList();
var done = 0;
foreach (var line in lines.TakeWhile(_ => !stopping.IsCancellationRequested))
{
    if (line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [var account, var id, var payee, var amount])
        throw new FormatException($"'{line}' is not ACCOUNT ID PAYEE AMOUNT");
    var order = new PaymentOrder
    {
        Id = id,
        To = payee,
        Amount = amount,
    };
    var paid = await wallet.PayAsync(account, order, default);

    // An id is paid once, so an order is safe to repeat whatever became of it, and so is the whole file.
    while (paid.Refusal?.Code.IsRetriable() is true && !stopping.IsCancellationRequested)
    {
        await Task.Delay(TimeSpan.FromSeconds(1));
        paid = await wallet.PayAsync(account, order, default);
    }

    done += paid.Refusal is null ? 1 : 0;
    if (paid.Is(out var payment, out var refusal))
        Console.WriteLine($"{id} is {payment.State}");
    else
        Console.WriteLine(refusal.Code.IsRetriable() ? $"{id} may be paid: run the file again" : $"{id} is refused: {refusal}");
}

await host.StopAsync();
return done == lines.Count ? 0 : 1;
