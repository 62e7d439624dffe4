'use strict';
const assert = require('node:assert/strict');
const { test } = require('node:test');
const { localEnv } = require('../lib/localEnv');

test("the embedded services are reached without a company's proxy and settings for PostgreSQL", () => {
  const shell = {
    PGSSLMODE: 'require',
    HTTPS_PROXY: 'http://proxy:3128',
    no_proxy: '.corp, localhost',
  };
  const direct = '.corp,localhost,127.0.0.1,::1';
  assert.deepEqual(localEnv(shell), {
    HTTPS_PROXY: 'http://proxy:3128',
    NO_PROXY: direct,
    no_proxy: direct,
  });
  assert.equal(localEnv({ NO_PROXY: '*' }).no_proxy, '*');
});
