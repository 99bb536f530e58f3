//! The memory of a module as its system calls see it, and their errors.

/// The errors of WASI that occur here.
#[derive(Clone, Copy)]
pub enum Errno {
    Again = 6,
    BadFile = 8,
    BadAddress = 21,
    Invalid = 28,
    NotSupported = 52,
}

pub struct Memory<'a> {
    pub bytes: &'a mut [u8],
    /// How many bytes the call has read or written. They cost fuel.
    pub touched: u64,
}

impl Memory<'_> {
    pub fn slice(&mut self, address: u64, length: u64) -> Result<&mut [u8], Errno> {
        if address + length > self.bytes.len() as u64 {
            return Err(Errno::BadAddress);
        }
        self.touched += length;
        Ok(&mut self.bytes[address as usize..][..length as usize])
    }

    /// Reads a number of up to eight bytes.
    pub fn get(&mut self, address: u64, length: u64) -> Result<u64, Errno> {
        let bytes = self.slice(address, length)?.iter().rev();
        Ok(bytes.fold(0, |number, byte| number << 8 | u64::from(*byte)))
    }

    /// Writes a number into that many bytes.
    pub fn set(&mut self, address: u64, length: u64, mut number: u64) -> Result<(), Errno> {
        for byte in self.slice(address, length)? {
            (*byte, number) = (number as u8, number >> 8);
        }
        Ok(())
    }

    /// Returns one of the buffers in an array of addresses and lengths.
    pub fn buffer(&mut self, array: u64, index: u64) -> Result<&mut [u8], Errno> {
        let entry = array + 8 * index;
        let (address, length) = (self.get(entry, 4)?, self.get(entry + 4, 4)?);
        self.slice(address, length)
    }
}
