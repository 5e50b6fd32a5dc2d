// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import "KeyRegistry.sol";

/// A registry that fills itself and then measures one more device's life, all in a single eth_call.
contract Crowded is KeyRegistry(address(this)) {
    receive() external payable {}

    function measure(uint256 devices, bytes calldata key) external returns (uint256 used) {
        for (uint256 i = 1; i <= devices; i++) {
            Client storage client = clients[bytes32(i)];
            client.standing = Standing.Listed;
            client.key[0] = bytes32(i);
        }

        used = gasleft();
        this.fundClient("token", "device.example", address(this), 0);
        this.addClient("device.example", key, "token");
        this.approveClient("token", "device.example", keccak256(key));
        this.getClient("device.example");
        this.rotateClient("device.example", key);
        this.revokeClient("device.example");
        used -= gasleft();
    }
}
