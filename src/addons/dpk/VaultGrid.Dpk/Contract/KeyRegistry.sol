// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

/// Public keys of devices by their identity. It is also all that the key manager remembers: which fees are paid and which tokens are spent.
/// Light readers prove slots 0, 2, 3 and the entries under slot 4, so the order of the variables is part of the interface.
contract KeyRegistry {
    enum Standing { Unknown, Listed, Delegated, Revoked }
    enum Stage { Unused, Funded, Pending, Spent }

    struct Client {
        address wallet;
        uint64 version; // counts every change of the entry
        Standing standing;
        uint24 revocations; // of this identity: a delegation ends with its gateway's next one
        bytes32[5] key; // of a delegated device: the hash of its gateway's identity, that gateway's revocations, then zeros
    }

    struct Token {
        address wallet;
        Stage stage;
        bytes32 name;
        bytes32[5] key;
    }

    address public owner;
    address public successor;
    bytes32[2] private pkmKey;
    mapping(bytes32 name => Client) internal clients;
    mapping(bytes32 token => Token) private tokens;
    mapping(bytes32 name => mapping(address wallet => uint256)) private credits;

    event FeePaid(bytes32 indexed name, address indexed wallet, address indexed payer, uint256 amount);
    event ClientFunded(bytes32 indexed name, bytes32 indexed token, address wallet, uint256 fee, uint256 grant);
    event ClientAdded(bytes32 indexed name, bytes32 indexed token, bytes32 keyHash);
    event ClientApproved(bytes32 indexed name, string id, bytes32 keyHash);
    event ClientDelegated(bytes32 indexed name, bytes32 indexed gateway, string id, uint256 fee);
    event ClientRotated(bytes32 indexed name, bytes32 keyHash);
    event ClientRevoked(bytes32 indexed name, address by);
    event PKMKeyStored(bytes32 keyHash);
    event OwnershipTransferStarted(address indexed previousOwner, address indexed newOwner);
    event OwnershipTransferred(address indexed previousOwner, address indexed newOwner);

    error NotOwner();
    error NotSuccessor();
    error NotHolder();
    error NotPending();
    error NotListed();
    error TokenOccupied();
    error IdentityTaken();
    error KeyReplaced();
    error KeyMalformed();
    error FeeUnpaid();
    error GrantAboveFee();
    error TransferFailed();

    modifier onlyOwner() {
        if (msg.sender != owner) revert NotOwner();
        _;
    }

    constructor(address firstOwner) {
        owner = firstOwner;
        emit OwnershipTransferred(address(0), firstOwner);
    }

    /// Anybody may pay for one wallet's registration of an identity. The money goes on to the owner; the record stays here.
    function payFee(string calldata id, address wallet) external payable {
        bytes32 name = nameOf(id);
        credits[name][wallet] += msg.value;
        emit FeePaid(name, wallet, msg.sender, msg.value);
        passValueTo(owner);
    }

    /// Ties a token to a wallet and funds that wallet in one step: no token pays twice, and none is public before it is tied.
    /// The grant comes out of the fee, so whoever can have this called gains no ether by it.
    function fundClient(bytes32 token, string calldata id, address wallet, uint256 fee) external payable onlyOwner {
        if (msg.value > fee) revert GrantAboveFee();
        bytes32 name = nameOf(id);
        redeem(token, name, wallet, fee, Stage.Funded);
        emit ClientFunded(name, token, wallet, fee, msg.value);
        passValueTo(wallet);
    }

    function addClient(string calldata id, bytes calldata publicKey, bytes32 token) external {
        Token storage held = tokens[token];
        if (held.stage > Stage.Funded) revert TokenOccupied();
        if (held.wallet != msg.sender || held.name != nameOf(id)) revert NotHolder();
        held.stage = Stage.Pending;
        held.key = wordsOf(publicKey);
        emit ClientAdded(held.name, token, keccak256(publicKey));
    }

    /// Lists exactly the key that the owner names. Not even the owner writes over an entry that stands.
    function approveClient(bytes32 token, string calldata id, bytes32 keyHash) external onlyOwner {
        Token storage held = tokens[token];
        bytes32 name = nameOf(id);
        if (held.stage != Stage.Pending || held.name != name) revert NotPending();
        if (keccak256(abi.encode(held.key)) != keyHash) revert KeyReplaced();
        if (stands(clients[name])) revert IdentityTaken();
        enter(clients[name], held.wallet, Standing.Listed, held.key);
        held.stage = Stage.Spent;
        delete held.key;
        emit ClientApproved(name, id, keyHash);
    }

    /// Lets a gateway speak for a device that has no key. The owner says so: a gateway that chose for itself could be anybody.
    function delegateClient(bytes32 token, string calldata id, string calldata gateway, uint256 fee) external onlyOwner {
        (bytes32 name, bytes32 gatewayName) = (nameOf(id), nameOf(gateway));
        Client storage speaker = clients[gatewayName];
        if (speaker.standing != Standing.Listed) revert NotListed();
        redeem(token, name, speaker.wallet, fee, Stage.Spent);
        enter(clients[name], speaker.wallet, Standing.Delegated, [gatewayName, bytes32(uint256(speaker.revocations)), 0, 0, 0]);
        emit ClientDelegated(name, gatewayName, id, fee);
    }

    function rotateClient(string calldata id, bytes calldata publicKey) external {
        Client storage client = clients[nameOf(id)];
        if (client.standing != Standing.Listed) revert NotListed();
        if (msg.sender != client.wallet) revert NotHolder();
        client.version++;
        client.key = wordsOf(publicKey);
        emit ClientRotated(nameOf(id), keccak256(publicKey));
    }

    /// Revoking a gateway frees its devices. The owner may revoke a freed device too, which keeps it from the gateway's successor.
    function revokeClient(string calldata id) external {
        Client storage client = clients[nameOf(id)];
        if (!stands(client) && !(isFreed(client) && msg.sender == owner)) revert NotListed();
        if (msg.sender != client.wallet && msg.sender != owner) revert NotHolder();
        client.version = versionOf(client) + 1;
        client.revocations++;
        client.standing = Standing.Revoked;
        delete client.key;
        emit ClientRevoked(nameOf(id), msg.sender);
    }

    function storePKMKey(bytes calldata publicKey) external onlyOwner {
        if (publicKey.length != 64) revert KeyMalformed();
        pkmKey = abi.decode(publicKey, (bytes32[2]));
        emit PKMKeyStored(keccak256(publicKey));
    }

    /// Takes effect when the successor accepts, so a mistyped address loses nothing.
    function transferOwnership(address newOwner) external onlyOwner {
        successor = newOwner;
        emit OwnershipTransferStarted(owner, newOwner);
    }

    function acceptOwnership() external {
        if (msg.sender != successor) revert NotSuccessor();
        emit OwnershipTransferred(owner, msg.sender);
        owner = msg.sender;
        delete successor;
        delete pkmKey;
    }

    /// A freed device is shown as revoked, one version later. Its words still name the gateway that it had.
    function getClient(string calldata id) external view returns (address wallet, uint64 version, Standing standing, bytes memory publicKey) {
        Client storage client = clients[nameOf(id)];
        return (client.wallet, versionOf(client), isFreed(client) ? Standing.Revoked : client.standing, abi.encode(client.key));
    }

    function getToken(bytes32 token) external view returns (Stage stage, bytes32 keyHash) {
        return (tokens[token].stage, keccak256(abi.encode(tokens[token].key)));
    }

    function getPKMKey() external view returns (bytes memory) {
        return abi.encode(pkmKey);
    }

    /// What was paid for an identity and a wallet, and not yet used by a registration.
    function getCredit(string calldata id, address wallet) external view returns (uint256) {
        return credits[nameOf(id)][wallet];
    }

    function redeem(bytes32 token, bytes32 name, address wallet, uint256 fee, Stage stage) private {
        Token storage held = tokens[token];
        if (held.stage != Stage.Unused) revert TokenOccupied();
        if (stands(clients[name])) revert IdentityTaken();
        if (credits[name][wallet] < fee) revert FeeUnpaid();
        credits[name][wallet] -= fee;
        (held.wallet, held.stage, held.name) = (wallet, stage, name);
    }

    // Always a function's last step, and with little gas: the receiver may have code.
    function passValueTo(address receiver) private {
        (bool sent,) = receiver.call{value: msg.value, gas: 30_000}("");
        if (!sent) revert TransferFailed();
    }

    function enter(Client storage client, address wallet, Standing standing, bytes32[5] memory key) private {
        client.version = versionOf(client) + 1;
        (client.wallet, client.standing, client.key) = (wallet, standing, key);
    }

    function stands(Client storage client) private view returns (bool) {
        return client.standing == Standing.Listed || (client.standing == Standing.Delegated && !isFreed(client));
    }

    // Computed, never stored: revoking a gateway costs the same gas however many devices it has.
    function isFreed(Client storage client) private view returns (bool) {
        return client.standing == Standing.Delegated && clients[client.key[0]].revocations != uint256(client.key[1]);
    }

    function versionOf(Client storage client) private view returns (uint64) {
        return isFreed(client) ? client.version + 1 : client.version;
    }

    function wordsOf(bytes calldata publicKey) private pure returns (bytes32[5] memory) {
        if (publicKey.length != 160) revert KeyMalformed();
        return abi.decode(publicKey, (bytes32[5]));
    }

    function nameOf(string calldata id) private pure returns (bytes32) {
        return keccak256(bytes(id));
    }
}
