using System.Text.Json.Serialization.Metadata;
using Google.Protobuf.Reflection;
using Microsoft.AspNetCore.Routing;
using VaultGrid.Client.Json;
using VaultGrid.Relay.Tests.Grid;
using VaultGrid.Rpc.V1;
using ServiceDescriptor = Google.Protobuf.Reflection.ServiceDescriptor;

namespace VaultGrid.Relay.Tests;

/// <summary>bridge.proto says what the relay serves, has all that REST has, and only grows.</summary>
public sealed class GrpcContractTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private static ServiceDescriptor Service => Assert.Single(BridgeReflection.Descriptor.Services);

    // Lines may be added to the frozen file. One that changes or goes breaks clients that were compiled before.
    [Fact]
    public Task Methods_and_field_numbers_are_frozen() =>
        FrozenText.AssertAsync(
            "tests/VaultGrid.Relay.Tests/frozen/grpc-contract.txt",
            [
                .. Service.Methods.Select(method => $"{method.FullName}({method.InputType.Name}) {method.OutputType.Name}"),
                .. from message in BridgeReflection.Descriptor.MessageTypes
                from field in message.Fields.InFieldNumberOrder()
                select $"{message.Name} {field.FieldNumber} {Label(field)}{TypeName(field)} {field.Name}",
            ]
        );

    [Fact]
    public void Every_declared_method_is_served() =>
        Assert.Equal(
            Service.Methods.Select(method => $"/{Service.FullName}/{method.Name}").Order(),
            GrpcMethod.All.Append(GrpcMethod.FollowEvents).Select(method => method.Path).Order()
        );

    // A member that is added to an answer gets the next free number in bridge.proto, and its line in the frozen file.
    [Fact]
    public void Every_member_of_a_REST_answer_has_a_field_of_its_type() =>
        Assert.All(GrpcMethod.All, method => AssertAlike(method.Operation.AnswerType, method.Descriptor.OutputType));

    [Fact]
    public void Every_parameter_of_a_route_has_a_field() => Assert.All(GrpcMethod.All.Where(method => !method.TakesOnlyBody), method =>
        {
            var route = method.Operation.Route;
            var fields = method.Descriptor.InputType.Fields.InDeclarationOrder().ToLookup(field => field.FieldType == FieldType.Message);
            Assert.Equal(route.PathNames.Concat(route.QueryNames), fields[false].Select(field => field.Name));
            Assert.Equal(route.BodyType?.Name, fields[true].SingleOrDefault()?.MessageType.Name);
        });

    [Fact]
    public void A_method_is_admitted_like_its_REST_operation()
    {
        var endpoints = fixture.Relay.Services.GetRequiredService<EndpointDataSource>().Endpoints;
        Assert.All(GrpcMethod.All, method =>
        {
            var rest = endpoints.Single(each => each.Metadata.GetMetadata<IEndpointNameMetadata>()?.EndpointName == method.Operation.Id);
            var grpc = endpoints.Single(each => each.Metadata.Contains(method));
            Assert.Equal(rest.Metadata.Where(IsAdmissionMark), grpc.Metadata.Where(IsAdmissionMark));
        });

        static bool IsAdmissionMark(object mark) => mark is OpenToAll or OpenToRelays or BringsLists or OnlyReads;
    }

    private static void AssertAlike(Type record, MessageDescriptor message)
    {
        // A member that JSON ignores has no getter.
        var members = VaultGridJson.Answers.Options.GetTypeInfo(record).Properties.Where(member => member.Get is not null).ToList();
        Assert.Equal(
            members.Select(member => $"{message.Name}.{member.Name}: {ExpectedType(member)}").Order(),
            message
                .Fields.InDeclarationOrder()
                .Select(field => $"{message.Name}.{field.JsonName}: {(field.IsRepeated ? "repeated " : "")}{ScalarName(field)}")
                .Order()
        );
        foreach (var member in members)
        {
            var field = message.Fields.InDeclarationOrder().Single(field => field.JsonName == member.Name);
            if (ScalarName(field) == "message")
                AssertAlike(ItemType(member), field.MessageType);
            else if (!field.IsRepeated)
                Assert.True(field.HasPresence || !member.IsGetNullable, $"{field.FullName} may be missing: declare it optional");
        }
    }

    private static Type ItemType(JsonPropertyInfo member) =>
        Nullable.GetUnderlyingType(member.PropertyType)
        ?? (IsList(member) ? member.PropertyType.GenericTypeArguments[0] : member.PropertyType);

    private static bool IsList(JsonPropertyInfo member) => member.PropertyType.Name == typeof(IReadOnlyList<>).Name;

    private static string ExpectedType(JsonPropertyInfo member) =>
        (IsList(member) ? "repeated " : "")
        + ItemType(member).Name switch
        {
            nameof(String) or nameof(KeyId) or nameof(NodeId) or nameof(RequestId) or nameof(TrustId) or nameof(DomainId) => "String",
            nameof(Hash256) or "ReadOnlyMemory`1" => "Bytes",
            nameof(ClusterId) => "UInt32",
            nameof(Boolean) => "Bool",
            nameof(DateTimeOffset) => "Timestamp",
            var number and (nameof(Int32) or nameof(Int64) or nameof(UInt32) or nameof(UInt64)) => number,
            _ => "message",
        };

    private static string ScalarName(FieldDescriptor field) =>
        field.FieldType == FieldType.Message && field.MessageType.File == field.File ? "message" : TypeName(field);

    private static string TypeName(FieldDescriptor field) =>
        field.FieldType == FieldType.Message ? field.MessageType.Name : field.FieldType.ToString();

    private static string Label(FieldDescriptor field) =>
        field switch
        {
            { IsRepeated: true } => "repeated ",
            { HasPresence: true, FieldType: not FieldType.Message } => "optional ",
            _ => "",
        };
}
