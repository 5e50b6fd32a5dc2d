using System.Text;

namespace VaultGrid.Operations.Tests.Telemetry;

/// <summary>
/// Reads what OTLP exporters send (opentelemetry-proto v1). Of traces and metrics alike: for each resource (1) its scopes (2), of each
/// scope the records (2).
/// </summary>
internal static class OtlpReader
{
    public static IEnumerable<Span> Spans(ReadOnlyMemory<byte> request) =>
        from record in Records(request)
        select new Span(
            record.Service,
            Id(record.Body, 1),
            Id(record.Body, 2),
            Id(record.Body, 4),
            Text(record.Body, 5),
            Tags(record.Body, 9).ToDictionary()
        );

    public static IEnumerable<(string Service, string Metric)> Metrics(ReadOnlyMemory<byte> request) =>
        from record in Records(request)
        select (record.Service, Text(record.Body, 1));

    private static IEnumerable<(string Service, ReadOnlyMemory<byte> Body)> Records(ReadOnlyMemory<byte> request) =>
        from ofResource in Messages(request, 1)
        let service = Messages(ofResource, 1)
            .SelectMany(resource => Tags(resource, 1))
            .FirstOrDefault(tag => tag.Key == "service.name")
            .Value
            ?? ""
        from scope in Messages(ofResource, 2)
        from record in Messages(scope, 2)
        select (service, record);

    private static IEnumerable<ReadOnlyMemory<byte>> Messages(ReadOnlyMemory<byte> message, int number) =>
        ProtobufFields.Of(message).Where(field => field.Number == number).Select(field => field.Value);

    private static string Id(ReadOnlyMemory<byte> span, int number) =>
        Convert.ToHexStringLower(Messages(span, number).FirstOrDefault().Span);

    private static string Text(ReadOnlyMemory<byte> record, int number) => Encoding.UTF8.GetString(Messages(record, number).First().Span);

    // KeyValue: key (1), value (2); AnyValue: string (1), others as they are written.
    private static IEnumerable<KeyValuePair<string, string>> Tags(ReadOnlyMemory<byte> message, int number) =>
        from pair in Messages(message, number)
        let value = ProtobufFields.Of(Messages(pair, 2).First()).FirstOrDefault()
        select KeyValuePair.Create(
            Text(pair, 1),
            value.Number == 1 ? Encoding.UTF8.GetString(value.Value.Span) : Convert.ToHexStringLower(value.Value.Span)
        );
}
