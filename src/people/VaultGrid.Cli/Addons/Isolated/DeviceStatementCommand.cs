using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceStatementCommand()
    : UnlockedCommand(
        "statement",
        "Show what you have used of a platform, and what that costs",
        "vaultgrid device statement --platform north --month 2026-12"
    )
{
    private readonly Option<string?> _month = Inputs.Optional("--month MONTH", "Such as 2026-12 [default: this month]");
    private readonly Option<bool> _csv = Inputs.Flag("--csv", "Print CSV");

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var month = run.Get(_month) is { } text ? UsageStatement.ParseMonth(text).OrEnd("--month") : run.Now;
        if (device.Home.Platforms.All().Where(card => (device.Platforms.Current ?? card.Name) == card.Name).ToList() is not [var platform])
            throw CommandEndedException.Usage("name the platform with --platform", "'vaultgrid device status' lists them");
        var statement = await device.Platforms.StatementAsync(platform, month, run.Cancellation).OrEnd();
        var report = new Report(statement.ToJson());
        return run.Get(_csv)
            ? UsageStatement.ToCsv([statement]).TrimEnd().Split("\r\n").Aggregate(report, (all, line) => all.Line(line))
            : report
                .Table(UsageStatement.Columns, statement.Rows)
                .Field("total", $"{statement.Total} {statement.Currency}")
                .Field("credit", statement.Credit);
    }
}
