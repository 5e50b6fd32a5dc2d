using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace VaultGrid.Simulation;

/// <summary>Counts inside SQLite's library, on every connection of the process, so no store can get past it.</summary>
internal static unsafe partial class SqliteMeter
{
    private const string Library = "e_sqlite3";

    // From sqlite3.h.
    private const uint TraceProfile = 2;
    private const uint TraceRow = 4;
    private const int StatusSteps = 4;
    private const int Blob = 4;
    private const int Delete = 9;

    /// <summary>Null while nothing is counted.</summary>
    public static Tally? Tally { get; set; }

    /// <summary>Meters the connections that are opened from now on.</summary>
    public static void Install() => _ = OnEachOpen(&OnOpen);

    [UnmanagedCallersOnly]
    private static int OnOpen(nint connection, nint error, nint routines)
    {
        _ = BeforeEachChange(connection, &OnChange, 0);
        return SetTrace(connection, TraceProfile | TraceRow, &OnTrace, 0);
    }

    [UnmanagedCallersOnly]
    private static int OnTrace(uint kind, nint context, nint statement, nint detail)
    {
        var steps = kind == TraceProfile ? Status(statement, StatusSteps, reset: 1) : 0;
        if (Tally is not { } tally || Marshal.PtrToStringUTF8(TextOf(statement)) is not { } sql || Housekeeping().IsMatch(sql))
            return 0;
        sql = Blanks().Replace(KeyList().Replace(sql, "(…)"), " ");
        if (kind == TraceRow)
            CountRow(tally, sql, statement);
        else if (sql == "COMMIT")
            tally.Add(Measure.Commits, 1);
        else
            CountStatement(tally, sql, steps);
        return 0;
    }

    [UnmanagedCallersOnly]
    private static void OnChange(nint context, nint connection, int kind, nint schema, nint table, long oldRow, long newRow)
    {
        for (var column = 0; kind != Delete && column < ChangedColumns(connection); column++)
        {
            if (NewValue(connection, column, out var value) == 0)
                Tally?.Add(Measure.BytesWritten, RecordBytes(value));
        }
    }

    private static void CountStatement(Tally tally, string sql, int steps)
    {
        tally.Add(Measure.Statements, 1, sql);
        tally.Add(Measure.Steps, steps, sql);
    }

    private static void CountRow(Tally tally, string sql, nint statement)
    {
        tally.Add(Measure.Rows, 1, sql);
        for (var column = 0; column < Columns(statement); column++)
            tally.Add(Measure.BytesRead, RecordBytes(ValueOf(statement, column)), sql);
    }

    private static int RecordBytes(nint value) => TypeOf(value) == Blob ? BytesOf(value) : 0;

    [GeneratedRegex("^(BEGIN|PRAGMA)|sqlite_")]
    private static partial Regex Housekeeping();

    [GeneratedRegex(@"\(@k0[^)]*\)")]
    private static partial Regex KeyList();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();

    [LibraryImport(Library, EntryPoint = "sqlite3_auto_extension")]
    private static partial int OnEachOpen(delegate* unmanaged<nint, nint, nint, int> hear);

    [LibraryImport(Library, EntryPoint = "sqlite3_trace_v2")]
    private static partial int SetTrace(nint connection, uint kinds, delegate* unmanaged<uint, nint, nint, nint, int> hear, nint context);

    [LibraryImport(Library, EntryPoint = "sqlite3_preupdate_hook")]
    private static partial nint BeforeEachChange(
        nint connection,
        delegate* unmanaged<nint, nint, int, nint, nint, long, long, void> hear,
        nint context
    );

    [LibraryImport(Library, EntryPoint = "sqlite3_preupdate_count")]
    private static partial int ChangedColumns(nint connection);

    [LibraryImport(Library, EntryPoint = "sqlite3_preupdate_new")]
    private static partial int NewValue(nint connection, int column, out nint value);

    [LibraryImport(Library, EntryPoint = "sqlite3_stmt_status")]
    private static partial int Status(nint statement, int counter, int reset);

    [LibraryImport(Library, EntryPoint = "sqlite3_sql")]
    private static partial nint TextOf(nint statement);

    [LibraryImport(Library, EntryPoint = "sqlite3_column_count")]
    private static partial int Columns(nint statement);

    [LibraryImport(Library, EntryPoint = "sqlite3_column_value")]
    private static partial nint ValueOf(nint statement, int column);

    [LibraryImport(Library, EntryPoint = "sqlite3_value_type")]
    private static partial int TypeOf(nint value);

    [LibraryImport(Library, EntryPoint = "sqlite3_value_bytes")]
    private static partial int BytesOf(nint value);
}
