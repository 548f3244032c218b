"""Replaces Patroni's etcd client, so that a test can cause a failure right after the commit."""
