using VaultGrid;
using VaultGrid.Client;
using VaultGrid.Client.Hosting;

var builder = Host.CreateApplicationBuilder();
builder.AddVaultGridGrainClient();
builder.Services.AddVaultGrid();
using var host = builder.Build();
await host.StartAsync();
var wallet = host.Services.GetRequiredService<IOwnCallWallet>();

// Each line of the input is a payment: ACCOUNT ID PAYEE AMOUNT
while (Console.ReadLine()?.Split(' ') is [var account, var id, var payee, var amount])
{
    var order = new PaymentOrder
    {
        Id = id,
        To = payee,
        Amount = amount,
    };
    var paid = await wallet.PayAsync(account, order, default);

    // An id is paid once, so the order is safe to repeat whatever became of it.
    while (paid.Refusal?.Code.IsRetriable() is true)
    {
        await Task.Delay(TimeSpan.FromSeconds(1));
        paid = await wallet.PayAsync(account, order, default);
    }

    Console.WriteLine(paid.Is(out var payment, out var refusal) ? $"{id} is {payment.State}" : $"{id} is refused: {refusal}");
}

await host.StopAsync();
