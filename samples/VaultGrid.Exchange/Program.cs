using VaultGrid.Exchange;

var builder = WebApplication.CreateBuilder(args);
if (builder.Configuration["config"] is { } file)
    builder.Configuration.AddJsonFile(Path.GetFullPath(file)).AddCommandLine(args);
builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
builder.WebHost.UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel => kestrel.Limits.MaxRequestBodySize = 1024 * 1024);

builder.Services.AddVaultGrid().AddHealthChecks().AddVaultGrid();
builder.Services.AddOptions<ExchangeOptions>().BindConfiguration("Exchange").ValidateDataAnnotations().ValidateOnStart();
builder.Services.ConfigureHttpJsonOptions(json =>
    json.SerializerOptions.RespectNullableAnnotations = json.SerializerOptions.RespectRequiredConstructorParameters = true
);
builder
    .Services.AddSingleton<Database>()
    .AddSingleton<Ledger>()
    .AddSingleton<Freezes>()
    .AddSingleton<Withdrawals>()
    .AddSingleton<ApiToken>();
builder.Services.AddSingleton<Inbox>().AddSingleton<LedgerUpgrade>().AddSingleton<OwnNodes>().AddSingleton<Router>();
builder.Services.AddHostedService<FeedReader>().AddHostedService<Bookkeeper>().AddHostedService<Payer>().AddHostedService<Collector>();

var app = builder.Build();
var api = app.MapGroup("").AddEndpointFilter(app.Services.GetRequiredService<ApiToken>());
CustomerRoutes.Map(api);
WithdrawalRoutes.Map(api);
api.MapGet("/notices", WebhookReceiver.List);
api.MapGet("/doubts", (Inbox inbox) => inbox.Doubts());

// The grid has no token. It signs what it posts.
app.MapPost("/webhook", WebhookReceiver.ReceiveAsync);
app.MapHealthChecks("/health");
await app.RunAsync();
