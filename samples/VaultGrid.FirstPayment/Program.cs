using VaultGrid.Client;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddVaultGrid();
var wallet = builder.Build().Services.GetRequiredService<IWallet>();

var payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
var payment = (await wallet.SendAsync("treasury", new() { Id = "WD-1001", To = payee, Amount = "1.5", Asset = "USDC" }, default)).Value;
Console.WriteLine($"administrators approve request {payment.RequestId}");
payment = (await wallet.WaitAsync(payment, PaymentStates.Final, progress: null, default)).Value;
Console.WriteLine($"{payment.Id} is {payment.State}: {payment.Hash}");
