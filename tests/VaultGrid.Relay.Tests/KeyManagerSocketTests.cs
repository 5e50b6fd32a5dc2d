using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Relay.Tests;

/// <summary>
/// What the relay makes of a key manager that is missing, refuses or talks nonsense. docs/more/dpk.md runs it with a real one.
/// </summary>
public sealed class KeyManagerSocketTests
{
    private readonly string _socket = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());

    [Fact]
    public async Task A_missing_setting_is_told_from_a_missing_manager()
    {
        Assert.Equal(RefusalCode.ResourceUnknown, await RefusalAsync(null));
        Assert.Equal(RefusalCode.DpkUnreachable, await RefusalAsync(_socket));
    }

    [Theory]
    [InlineData(403, """{"type":"","title":"","status":403,"detail":"taken","code":"dpk.taken"}""", RefusalCode.DpkTaken)]
    [InlineData(500, "null", RefusalCode.DpkUnreachable)]
    [InlineData(200, "null", RefusalCode.DpkUnreachable)]
    [InlineData(200, "<html>", RefusalCode.DpkUnreachable)]
    public async Task A_refusal_is_passed_on_and_nonsense_is_no_answer(int status, string body, RefusalCode expected)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.ListenUnixSocket(_socket));
        await using var manager = builder.Build();
        manager.Run(http =>
        {
            http.Response.StatusCode = status;
            return http.Response.WriteAsync(body);
        });
        await manager.StartAsync();
        Assert.Equal(expected, await RefusalAsync(_socket));
    }

    private static async Task<RefusalCode?> RefusalAsync(string? socket) =>
        (
            await new KeyManagerSocket(new RelayOptions { DpkSocket = socket }).RegisterDeviceAsync(
                new DeviceRegistration("pump.example", "0x"),
                default
            )
        )
            .Refusal
            ?.Code;
}
