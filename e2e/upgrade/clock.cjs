'use strict';
/**
 * Node loads this file before the product. It turns the clock back, so that the product starts soon after the recording
 * was made. Otherwise the deadlines of its gates and runs have passed.
 */
const { subscribe } = require('node:diagnostics_channel');

const late = Number(process.env.CLOCK_IS_LATE_MS);
const real = Date.now;
const now = () => real() - late;

globalThis.Date = new Proxy(Date, {
  construct: (date, args, self) =>
    Reflect.construct(date, args.length > 0 ? args : [now()], self),
  apply: () => new Date().toString(),
});
Date.now = now;
// eslint-disable-next-line no-extend-native -- libraries recognise dates by their constructor
Date.prototype.constructor = Date;

// Node's servers send the real time. Clients of the object store would take it over.
subscribe('http.server.request.start', ({ response }) => {
  response.sendDate = false;
});

// Steps get only the variables that they declare. They need this clock too, or S3 refuses their signatures as too new.
const childProcess = require('node:child_process');

const { spawn } = childProcess;
const { CLOCK_IS_LATE_MS, NODE_OPTIONS } = process.env;
childProcess.spawn = (command, args, options) =>
  spawn(
    command,
    args,
    options?.env
      ? { ...options, env: { CLOCK_IS_LATE_MS, NODE_OPTIONS, ...options.env } }
      : options,
  );
require('node:module').syncBuiltinESMExports();
